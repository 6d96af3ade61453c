package org.quorate.ha.daemons.containment;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.quorate.ha.OnIsolation;
import org.quorate.ha.daemons.systemd.UnitFamilyStatus;
import org.quorate.ha.daemons.systemd.UnitStatus;
import org.quorate.host.systemd.Confinement;
import org.quorate.host.systemd.Systemctl;

/** Shows for one containment that no work of its units goes on outside of their cgroups, without which empty cgroups prove nothing. */
final class EscapeCheck {
    private final Systemctl systemctl;
    private final Path root;

    /** The units as they were before the first attempt has killed them. */
    private final Map<String, UnitFamilyStatus> units = new TreeMap<>();

    /** The units that were active without a process. */
    private final Set<String> withoutProcesses = new TreeSet<>();

    EscapeCheck(Systemctl systemctl, Path root) {
        this.systemctl = systemctl;
        this.root = root;
    }

    /** Takes note of services that run, or may have run a moment ago. */
    void note(List<ServiceProcesses> services) throws IOException {
        for (ServiceProcesses each : services) {
            // With 'freeze' the operator has vouched for whatever is not known to be unsafe.
            boolean isVouchedFor = each.service().onIsolation() == OnIsolation.FREEZE
                    && each.delegation().isEmpty();
            if (each.managedUnit().isPresent() && !isVouchedFor) {
                units.putIfAbsent(each.service().sid(), each.managedUnit().get());
                for (UnitStatus member : each.managedUnit().get().members()) {
                    if (member.isActiveWithoutProcess(root)) {
                        withoutProcesses.add(member.id());
                    }
                }
            }
        }
    }

    /**
     * Checks the services after they were paused or stopped.
     *
     * @param guarded the cgroups of all services
     * @throws IOException with the reason, if some work may go on
     */
    void requireNone(List<ControlGroup> guarded) throws IOException {
        for (UnitFamilyStatus unit : units.values()) {
            if (unit.record().delegates()) {
                throw new IOException(unit.record().confinement().reason());
            }
        }
        for (UnitStatus unit : UnitStatus.query(systemctl, withoutProcesses).values()) {
            // The unit has imported a pool, and its export has failed. It is inactive all the same, while the kernel
            // can still write.
            if (unit.hasFailedToStop()) {
                throw new IOException(unit.id() + " has no process that could be killed, and its stop has failed");
            }
        }
        Optional<UnitFamilyStatus> oldest = units.values().stream()
                .filter(unit ->
                        unit.record().confinement().level() == Confinement.Level.UNKNOWN && unit.firstStartMicros() > 0)
                .min(Comparator.comparingLong(UnitFamilyStatus::firstStartMicros));
        // A program that runs as root may have asked Docker or systemd to run something. That cannot be traced to it,
        // so any cgroup that is younger than the unit counts as its work.
        if (oldest.isPresent()) {
            Set<Path> directories =
                    guarded.stream().map(ControlGroup::directory).collect(Collectors.toSet());
            Optional<String> suspect = new ForeignWork(systemctl, root, directories)
                    .find(oldest.get().firstStartMicros());
            if (suspect.isPresent()) {
                throw new IOException(
                        oldest.get().record().unit() + " may have started " + suspect.get() + ", which still runs");
            }
        }
    }
}
