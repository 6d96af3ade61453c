package org.quorate.ha.daemons.systemd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.quorate.host.systemd.Confinement;

/** Decides whether the work that a unit does outside of its cgroups has ended. Until that is shown, the unit counts as running. */
record StopProof(UnitHost host) {
    /** Returns the members whose stop commands must succeed. The driver of a resource agent keeps track of its stop itself. */
    List<String> criticalMembers(UnitFamilyStatus status) throws IOException {
        List<String> criticalMembers = new ArrayList<>();
        if (host.records().find(status.record().unit()).isPresent()) {
            for (UnitStatus member : status.members()) {
                if ((status.record().mayDelegate(member) && status.isUp())
                        || member.isActiveWithoutProcess(host.root())) {
                    criticalMembers.add(member.id());
                }
            }
        }
        return criticalMembers;
    }

    /** Notes how the stop commands have ended. */
    void noteStop(UnitFamilyStatus before, List<String> criticalMembers) throws IOException {
        boolean hasFailed = UnitStatus.query(host.systemctl(), criticalMembers).values().stream()
                .anyMatch(member -> member.hasFailedToStop() || member.hasUnexplainedFailure());
        if (hasFailed || (before.isUp() && !criticalMembers.isEmpty())) {
            UnitRecord record = before.record();
            host.records()
                    .setUnstopped(
                            record.unit(), hasFailed || record.confinement().level() == Confinement.Level.UNSTOPPABLE);
        }
    }

    /** Throws with advice for the operator if a start would create a second container or transient unit beside one that nothing ends. */
    void prepareStart(UnitRecord record) throws IOException {
        Confinement confinement = record.confinement();
        if (confinement.level() == Confinement.Level.UNSTOPPABLE && !confinement.mayEludeSearch()) {
            require(record);
        } else {
            settle(record);
        }
    }

    /** Looks for delegated work that is in doubt, and keeps the result, which must outlast systemd's memory of the failure. */
    private void settle(UnitRecord record) throws IOException {
        if (!record.delegates()) {
            return;
        }
        UnitFamilyStatus status = host.status(record.unit());
        if (status.isUnstopped()) {
            List<UnitStatus> failed =
                    status.members().stream().filter(UnitStatus::hasFailed).toList();
            boolean isMarked = Files.exists(host.records().unstoppedMarker(record.unit()));
            // Without the marker, the work of all earlier starts has ended.
            long since = isMarked
                    ? status.firstStartMicros()
                    : failed.stream().mapToLong(UnitStatus::startMicros).min().orElse(0);
            // Compose also fails on a node that lacks its file, which must not keep the service from moving.
            boolean hadWork = isMarked || failed.stream().anyMatch(UnitStatus::mayHaveLostItsWork);
            boolean mayGoOn = (hadWork && record.confinement().mayEludeSearch())
                    || host.work().find(since).isPresent();
            host.records().setUnstopped(record.unit(), mayGoOn);
            for (UnitStatus member : failed) {
                host.resetFailed(member.id());
            }
        }
    }

    /** Throws with advice for the operator unless all work of a unit that was just stopped has ended. */
    void require(UnitRecord record) throws IOException {
        settle(record);
        Path marker = host.records().unstoppedMarker(record.unit());
        if (Files.exists(marker)) {
            throw new IOException(
                    (record.delegates() ? record.confinement().reason() : record.unit() + " has work without a process")
                            + ", and no ExecStop= has ended that work; end it by hand, and delete " + marker);
        }
    }
}
