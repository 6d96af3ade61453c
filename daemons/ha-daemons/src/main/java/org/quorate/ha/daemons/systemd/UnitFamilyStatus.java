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
import java.util.function.Function;
import java.util.stream.LongStream;
import org.quorate.host.systemd.Confinement;
import org.quorate.host.systemd.Systemctl;
import org.quorate.host.systemd.UnitDefinition;
import org.quorate.host.systemd.UnitGraph;

/**
 * What systemd says about a managed unit and its parts.
 *
 * @param members the states of the unit and its parts, in the order of the record, and then of {@linkplain #withDependents dependents}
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

    /**
     * Adds the running units that depend on a member, as if they were parts. A backup job with Requires= on a database would otherwise go
     * on writing to shared storage after a takeover. They are not recorded, because systemd knows of such a job only once it is loaded.
     *
     * @param examination tells how a dependent confines its work
     */
    public UnitFamilyStatus withDependents(
            Systemctl systemctl, Path root, Function<UnitDefinition, Confinement> examination) throws IOException {
        List<UnitDefinition> dependents = new UnitGraph(systemctl)
                .dependents(members.stream().map(UnitStatus::properties).toList());
        Map<String, UnitStatus> states = UnitStatus.query(
                systemctl, dependents.stream().map(UnitDefinition::id).toList());
        List<UnitStatus> all = new ArrayList<>(members);
        Confinement confinement = record.confinement();
        for (UnitDefinition dependent : dependents) {
            UnitStatus status = Objects.requireNonNull(states.get(dependent.id()));
            // A unit that refuses to be stopped can only be killed, and stays active for good if it has no process.
            if (status.mayRun(root)
                    && !(status.refusesStop() && status.controlGroup().isEmpty())) {
                all.add(status);
                confinement = Confinement.weakest(List.of(confinement, examination.apply(dependent)));
            }
        }
        return new UnitFamilyStatus(
                new UnitRecord(record.unit(), record.parts(), record.daemons(), confinement, record.firstStartMicros()),
                all,
                isUnstopped);
    }

    /** Returns the names of the unit and of its active dependents and parts, in the order in which they are stopped. */
    public List<String> stopOrder() {
        int firstDependent = record.members().size();
        List<String> names = new ArrayList<>();
        members.stream()
                .skip(firstDependent)
                .filter(dependent -> !dependent.refusesStop())
                .forEach(dependent -> names.add(dependent.id()));
        names.add(record.unit());
        // systemd refuses to stop an inactive part whose file is gone.
        members.subList(1, firstDependent).stream()
                .filter(part -> !part.isInactive())
                .forEach(part -> names.add(part.id()));
        return names;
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
