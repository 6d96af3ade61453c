package org.quorate.ha.daemons.containment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.daemons.guest.GuestProcesses;
import org.quorate.ha.daemons.systemd.Systemctl;
import org.quorate.ha.daemons.systemd.UnitStatus;
import org.quorate.ha.lease.GuardedService;
import org.quorate.host.BlockedUnits;
import org.quorate.host.ManageableUnit;

/**
 * Where the processes of one service are at this moment.
 *
 * @param unit the unit that runs it, or empty for a guest or an address
 * @param isSettled whether systemd has nothing to do for the unit
 * @param runs whether the service is up, as opposed to starting, stopping or having left processes behind
 */
record ServiceProcesses(
        GuardedService service,
        String unit,
        List<ControlGroup> groups,
        boolean isSettled,
        boolean mayRun,
        boolean runs) {
    private static final Path OCF_DEFINITIONS = Path.of("/run/quorate/ha/ocf");

    /** Looks all services up, with one call of systemctl. */
    static List<ServiceProcesses> of(List<GuardedService> services, Systemctl systemctl) throws IOException {
        List<String> units = services.stream()
                .flatMap(service -> unitOf(service.sid()).stream())
                .toList();
        Map<String, UnitStatus> states = UnitStatus.query(systemctl, units);
        List<ServiceProcesses> all = new ArrayList<>();
        for (GuardedService service : services) {
            Optional<String> unit = unitOf(service.sid());
            if (unit.isPresent()) {
                all.add(ofUnit(service, unit.get(), Objects.requireNonNull(states.get(unit.get()))));
            } else if (!ServiceIds.isHostService(service.sid())) {
                all.add(ofGuest(service));
            }
        }
        return all;
    }

    static List<ControlGroup> groupsOf(List<ServiceProcesses> some) {
        return some.stream().flatMap(each -> each.groups().stream()).toList();
    }

    private static Optional<String> unitOf(String sid) {
        String name = ServiceIds.name(sid);
        if (ServiceIds.isOcf(sid)) {
            return Optional.of("quorate-ocf@" + name + ".service");
        }
        return Optional.of(name)
                .filter(_ ->
                        ServiceIds.isUnit(sid) && ManageableUnit.problem(name).isEmpty());
    }

    private static ServiceProcesses ofUnit(GuardedService service, String unit, UnitStatus status) throws IOException {
        // The manager has refused such an alias, behind which there may be a unit that must not be touched.
        if (!status.id().equals(unit) && !Files.exists(BlockedUnits.dropIn(BlockedUnits.UNIT_DIRECTORY, unit))) {
            return new ServiceProcesses(service, "", List.of(), true, false, false);
        }
        List<ControlGroup> groups =
                status.controlGroup().isEmpty() ? List.of() : List.of(ControlGroup.of(status.controlGroup()));
        return new ServiceProcesses(
                service,
                unit,
                groups,
                status.isInactive() || status.activeState().equals("active"),
                !status.isInactive() || isPopulated(groups) || needsAgent(service.sid()),
                List.of("active", "reloading").contains(status.activeState()));
    }

    private static ServiceProcesses ofGuest(GuardedService service) throws IOException {
        String id = ServiceIds.name(service.sid());
        boolean isVm = ServiceIds.type(service.sid()).equals("vm");
        List<ControlGroup> groups = isVm
                ? List.of(ControlGroup.of("/qemu.slice/" + id + ".scope"))
                : List.of(ControlGroup.of("/lxc/" + id), ControlGroup.of("/lxc.monitor/" + id));
        boolean runs = isVm
                ? GuestProcesses.LOCAL.hasQemu(id)
                : GuestProcesses.LOCAL.containers().contains(id);
        // A guest that runs outside of its cgroup cannot be frozen, and its kill is never verified.
        return new ServiceProcesses(
                service, "", groups, !runs || isPopulated(groups), runs || isPopulated(groups), runs);
    }

    private static boolean isPopulated(List<ControlGroup> groups) throws IOException {
        for (ControlGroup group : groups) {
            if (group.isPopulated()) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the service has a resource agent whose stop has not succeeded yet. */
    static boolean needsAgent(String sid) {
        return ServiceIds.isOcf(sid) && Files.exists(OCF_DEFINITIONS.resolve(ServiceIds.name(sid)));
    }
}
