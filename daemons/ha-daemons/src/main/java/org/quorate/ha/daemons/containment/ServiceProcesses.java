package org.quorate.ha.daemons.containment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.daemons.spi.ResourceContainment;
import org.quorate.ha.daemons.systemd.UnitFamilyStatus;
import org.quorate.ha.daemons.systemd.UnitRecords;
import org.quorate.ha.daemons.systemd.UnitStatus;
import org.quorate.ha.lease.GuardedService;
import org.quorate.host.BlockedUnits;
import org.quorate.host.systemd.Confinement;
import org.quorate.host.systemd.Systemctl;
import org.quorate.host.systemd.UnitDefinition;

/**
 * Where the processes of one service are at this moment.
 *
 * @param family the unit that runs it, with its parts, or null for a guest
 * @param isSettled whether systemd has nothing to do for the unit
 * @param runs whether the service is up, as opposed to starting, stopping or having left processes behind
 */
record ServiceProcesses(
        GuardedService service,
        @Nullable UnitFamilyStatus family,
        List<ControlGroup> groups,
        boolean isSettled,
        boolean mayRun,
        boolean runs) {
    private static final int EXAMINATION_SECONDS = 2;

    /** Looks all services up, with one call of systemctl. */
    static List<ServiceProcesses> of(List<GuardedService> services, Systemctl systemctl) throws IOException {
        List<String> units = services.stream()
                .flatMap(service -> unitOf(service.sid()).stream())
                .toList();
        Map<String, UnitFamilyStatus> states = UnitFamilyStatus.query(systemctl, UnitRecords.LOCAL, units);
        List<ServiceProcesses> all = new ArrayList<>();
        for (GuardedService service : services) {
            Optional<String> unit = unitOf(service.sid());
            if (unit.isPresent()) {
                all.add(ofUnit(service, unit.get(), Objects.requireNonNull(states.get(unit.get()))));
            } else if (ResourceContainments.of(service.sid()) instanceof ResourceContainment.ByControlGroup type) {
                all.add(ofGroups(service, type));
            }
        }
        return all;
    }

    /** Looks all services up together with the units that depend on them, which takes further calls only if there are any. */
    static List<ServiceProcesses> withDependents(List<GuardedService> services, Systemctl systemctl)
            throws IOException {
        List<ServiceProcesses> all = new ArrayList<>();
        for (ServiceProcesses each : of(services, systemctl)) {
            all.add(each.withDependents(systemctl));
        }
        return all;
    }

    ServiceProcesses withDependents(Systemctl systemctl) throws IOException {
        return withDependents(
                systemctl, _ -> Objects.requireNonNull(family).record().confinement());
    }

    /** Also finds out whether the dependents hand work to other cgroups, for which their scripts are read. */
    ServiceProcesses withExaminedDependents(Systemctl systemctl) throws IOException {
        return withDependents(systemctl, unit -> inTime(unit, () -> Confinement.of(unit, Path.of("/"))));
    }

    /** A backup job names a path that leads to an NFS server which is now out of reach. The containment must not wait for that. */
    static Confinement inTime(UnitDefinition unit, Supplier<Confinement> examination) {
        Confinement unknown = new Confinement(Confinement.Level.UNKNOWN, unit.id() + " could not be examined in time");
        return CompletableFuture.supplyAsync(
                        examination, Thread.ofPlatform().daemon().name("examination")::start)
                .completeOnTimeout(unknown, EXAMINATION_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    private ServiceProcesses withDependents(Systemctl systemctl, Function<UnitDefinition, Confinement> examination)
            throws IOException {
        return family == null
                ? this
                : ofUnit(service, family.record().unit(), family.withDependents(systemctl, Path.of("/"), examination));
    }

    static List<ControlGroup> groupsOf(List<ServiceProcesses> some) {
        return some.stream().flatMap(each -> each.groups().stream()).toList();
    }

    private static Optional<String> unitOf(String sid) {
        return ResourceContainments.of(sid) instanceof ResourceContainment.ByUnit type
                ? type.unit(sid)
                : Optional.empty();
    }

    private static ServiceProcesses ofUnit(GuardedService service, String unit, UnitFamilyStatus status)
            throws IOException {
        // The manager has refused such an alias, behind which there may be a unit that must not be touched.
        if (!status.unit().id().equals(unit) && !Files.exists(BlockedUnits.dropIn(BlockedUnits.UNIT_DIRECTORY, unit))) {
            return new ServiceProcesses(service, null, List.of(), true, false, false);
        }
        return new ServiceProcesses(
                service,
                status,
                groups(status.members().stream()
                        .map(UnitStatus::controlGroup)
                        .filter(path -> !path.isEmpty())
                        .toList()),
                status.members().stream()
                        .allMatch(
                                each -> each.isInactive() || each.activeState().equals("active")),
                status.mayRun(Path.of("/")) || outlivesUnit(service.sid()),
                status.isUp()
                        && status.essential().stream()
                                .allMatch(each -> each.activeState().matches("active|reloading")));
    }

    boolean isVm() {
        return ServiceIds.type(service.sid()).equals("vm");
    }

    boolean isContainer() {
        return ServiceIds.type(service.sid()).equals("ct");
    }

    List<String> pids() throws IOException {
        List<String> pids = new ArrayList<>();
        for (ControlGroup group : groups) {
            pids.addAll(group.pids());
        }
        return pids;
    }

    /** Returns the units of the service in the order in which they are stopped. A guest has none. */
    List<String> units() {
        return family == null ? List.of() : family.stopOrder();
    }

    /** Returns the unit of a {@code systemd} resource. An OCF resource is contained by its agent's stop, wherever it runs. */
    Optional<UnitFamilyStatus> managedUnit() {
        return Optional.ofNullable(family).filter(_ -> ServiceIds.isUnit(service.sid()));
    }

    /** Returns why no kill of its cgroups ends the service. */
    Optional<String> delegation() {
        return managedUnit()
                .map(unit -> unit.record().confinement())
                .filter(confinement -> confinement.level().delegates())
                .map(Confinement::reason);
    }

    private static List<ControlGroup> groups(List<String> paths) throws IOException {
        List<ControlGroup> groups = new ArrayList<>();
        for (String path : paths) {
            groups.add(ControlGroup.of(path));
        }
        return groups;
    }

    private static ServiceProcesses ofGroups(GuardedService service, ResourceContainment.ByControlGroup type)
            throws IOException {
        List<ControlGroup> groups = groups(type.controlGroups(service.sid()));
        boolean runs = type.hasProcess(service.sid());
        // A guest that runs outside of its cgroup cannot be paused, and its kill is never verified.
        return new ServiceProcesses(
                service, null, groups, !runs || isPopulated(groups), runs || isPopulated(groups), runs);
    }

    private static boolean isPopulated(List<ControlGroup> groups) throws IOException {
        for (ControlGroup group : groups) {
            if (group.isPopulated()) {
                return true;
            }
        }
        return false;
    }

    private static boolean outlivesUnit(String sid) {
        return ResourceContainments.of(sid) instanceof ResourceContainment.ByUnit type && type.outlivesUnit(sid);
    }
}
