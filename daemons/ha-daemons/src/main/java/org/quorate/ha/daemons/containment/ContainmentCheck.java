package org.quorate.ha.daemons.containment;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.ha.daemons.guest.GuestContainment;
import org.quorate.ha.daemons.guest.GuestStartBarrier;
import org.quorate.ha.daemons.spi.ResourceContainment;
import org.quorate.ha.lease.ContainedServices;
import org.quorate.ha.lease.ContainedServices.Violation;
import org.quorate.ha.lease.GuardedService;
import org.quorate.host.systemd.Systemctl;

/** Looks for contained services that have come back on this machine, and for new tasks that act on contained guests. */
public record ContainmentCheck(Systemctl systemctl, GuestStartBarrier barrier) implements ContainmentWatch.Check {
    @Override
    public Optional<Violation> run(ContainedServices contained) throws IOException {
        List<String> sids =
                contained.services().stream().map(GuardedService::sid).toList();
        Set<String> returned = new TreeSet<>();
        for (String sid : sids) {
            if (ResourceContainments.of(sid) instanceof ResourceContainment.ByRemoval type && type.isPresent(sid)) {
                returned.add(sid);
            }
        }
        for (ServiceProcesses each : ServiceProcesses.of(contained.services(), systemctl)) {
            String sid = each.service().sid();
            // A paused unit still satisfies Requires=, so a timer can start a job that depends on it. Beside a killed
            // unit, systemd starts only what it would start on any other node. The stop command of a paused unit runs
            // in its cgroup, as at a shutdown.
            if (contained.paused().contains(sid)
                    ? each.runs() && executes(each.withDependents(systemctl))
                    : each.runs() || executes(each)) {
                returned.add(sid);
            }
        }
        if (!returned.isEmpty()) {
            return Optional.of(new Violation(
                    returned, String.join(", ", returned) + (returned.size() == 1 ? " has" : " have") + " come back"));
        }
        Optional<String> task = GuestContainment.LOCAL.activeTask(sids);
        if (task.isEmpty()) {
            barrier.load(systemctl);
        }
        return task.map(name -> new Violation(Set.of(), "'" + name + "' may act on a guest"));
    }

    private static boolean executes(ServiceProcesses service) throws IOException {
        return hasUnfrozenProcess(service.groups(), service.isVm() || service.isContainer(), Path.of("/proc"));
    }

    /** A guest may {@linkplain HungExits hang in its exit}. The exit of another service may be waiting for its last writes. */
    static boolean hasUnfrozenProcess(List<ControlGroup> groups, boolean isGuest, Path proc) throws IOException {
        for (ControlGroup group : groups) {
            Set<String> pids = new HashSet<>(group.pids());
            for (ControlGroup below : group.tree()) {
                if (below.isToBeFrozen()) {
                    below.pids().forEach(pids::remove);
                }
            }
            // A frozen process may have been killed between the two readings.
            for (String pid : group.pids()) {
                if (pids.contains(pid) && !(isGuest && HungExits.isExiting(proc.resolve(pid)))) {
                    return true;
                }
            }
        }
        return false;
    }
}
