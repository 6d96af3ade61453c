package org.quorate.ha.daemons.systemd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.quorate.host.BlockedUnits;
import org.quorate.host.ManageableUnit;
import org.quorate.host.systemd.Systemctl;

/**
 * The machine on which units are managed.
 *
 * @param root its root directory
 * @param nanoTime its monotonic clock, which systemd uses too
 */
record UnitHost(
        Systemctl systemctl, Path root, Permits permits, UnitRecords records, WorkFinder work, LongSupplier nanoTime) {
    Path unitDirectory() {
        return BlockedUnits.unitDirectory(root);
    }

    Duration since(long nanos) {
        return Duration.ofNanos(nanoTime.getAsLong() - nanos);
    }

    UnitFamilyStatus status(String unit) throws IOException {
        return Objects.requireNonNull(
                UnitFamilyStatus.query(systemctl, records, List.of(unit)).get(unit));
    }

    void resetFailed(String unit) throws IOException {
        systemctl.run(Systemctl.ANSWER_TIME, List.of("reset-failed", "--", unit));
    }

    /** An upgrade can turn the name into an alias while the unit runs. The drop-in shows that the name was the unit's own. */
    boolean isOwnName(String unit, String id) {
        return id.equals(unit)
                || (Files.exists(BlockedUnits.dropIn(unitDirectory(), unit))
                        && ManageableUnit.problem(id).isEmpty());
    }
}
