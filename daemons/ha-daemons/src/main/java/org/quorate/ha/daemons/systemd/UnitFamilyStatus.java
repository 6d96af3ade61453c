package org.quorate.ha.daemons.systemd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import org.quorate.host.systemd.Systemctl;

/**
 * What systemd says about a managed unit and its parts.
 *
 * @param members the states of the unit and its parts, in the order of the record
 * @param isUnstopped whether work in another cgroup may have outlived them
 */
public record UnitFamilyStatus(UnitRecord record, List<UnitStatus> members, boolean isUnstopped) {
    /** Asks for all units and their parts in one call, and returns the states by the names asked for. */
    public static Map<String, UnitFamilyStatus> query(
            Systemctl systemctl, UnitRecords records, Collection<String> units) throws IOException {
        List<UnitRecord> all = new ArrayList<>();
        for (String unit : units) {
            all.add(records.of(unit));
        }
        Map<String, UnitStatus> states = UnitStatus.query(
                systemctl, all.stream().flatMap(each -> each.members().stream()).toList());
        Map<String, UnitFamilyStatus> families = new LinkedHashMap<>();
        for (UnitRecord record : all) {
            List<UnitStatus> members = record.members().stream()
                    .map(member -> Objects.requireNonNull(states.get(member)))
                    .toList();
            boolean isUnstopped = Files.exists(records.unstoppedMarker(record.unit()))
                    || members.stream()
                            .filter(record::mayDelegate)
                            .anyMatch(each -> each.mayHaveLostItsWork() || each.mayHaveLeftContainers());
            families.put(record.unit(), new UnitFamilyStatus(record, members, isUnstopped));
        }
        return families;
    }

    public UnitStatus unit() {
        return members.getFirst();
    }

    /** Returns the members without which the service is down. systemd may have skipped a daemon because of its conditions. */
    public List<UnitStatus> essential() {
        if (record.daemons().isEmpty()) {
            return List.of(unit());
        }
        return members.stream()
                .filter(each -> record.daemons().contains(each.id()) && !each.wasSkipped())
                .toList();
    }

    /** Returns whether the service is up, or is starting or stopping. */
    public boolean isUp() {
        return !essential().isEmpty() && essential().stream().noneMatch(UnitStatus::isInactive);
    }

    boolean hasFailed() {
        return essential().stream().anyMatch(UnitStatus::hasFailed);
    }

    /** Returns whether systemd is starting or stopping the service, or is about to. */
    boolean isChanging() {
        return unit().isChanging() || essential().stream().anyMatch(UnitStatus::isChanging);
    }

    /** Returns whether anything of the service may be left. A unit that only stands for its parts is nothing without them. */
    public boolean mayRun(Path root) throws IOException {
        for (UnitStatus member : members.subList(record.daemons().isEmpty() ? 0 : 1, members.size())) {
            if (member.mayRun(root)) {
                return true;
            }
        }
        return isUnstopped;
    }

    /** Returns when the service first started in this boot, in microseconds of the monotonic clock, or 0 if that is not known. */
    public long firstStartMicros() {
        return LongStream.concat(
                        LongStream.of(record.firstStartMicros()),
                        members.stream().mapToLong(UnitStatus::startMicros))
                .filter(micros -> micros > 0)
                .min()
                .orElse(0);
    }
}
