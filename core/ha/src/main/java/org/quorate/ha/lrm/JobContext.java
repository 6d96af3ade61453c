package org.quorate.ha.lrm;

import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.ha.config.Resource;
import org.quorate.ha.config.Resources;
import org.quorate.ha.config.StartOrder;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;

/**
 * What a worker needs to know about the other services, because it cannot look at the LRM's state.
 *
 * @param mayStart whether the master wants all prerequisites to run on this node, and it is the turn of a guest
 * @param awaitsCheck whether a guest counts as started only when its check passes
 * @param prerequisites the configured services that this one needs
 * @param dependents the managed services that need this one, in the order in which they are stopped
 * @param group the services that the start order connects with this one
 * @param hungAtIo is present if the job is to restart a guest that still has this I/O number
 * @param findings is filled in by the worker
 */
record JobContext(
        long token,
        boolean mayStart,
        boolean awaitsCheck,
        List<Resource> prerequisites,
        List<String> dependents,
        Set<String> group,
        ServiceHealth.Plan plan,
        OptionalLong hungAtIo,
        JobFindings findings) {
    static JobContext of(
            String sid,
            String node,
            ManagerStatus status,
            Resources resources,
            GuestOrder guestOrder,
            ServiceHealth.Plan plan,
            OptionalLong hungAtIo,
            JobFindings findings) {
        StartOrder order = resources.order();
        ServiceEntry own = status.services.get(sid);
        List<Resource> prerequisites = order.prerequisites(sid).stream()
                .flatMap(each -> Stream.ofNullable(resources.bySid().get(each)))
                .toList();
        boolean mayStart = !resources.isUndefined(sid)
                && !guestOrder.holdsStart(sid, resources)
                && !order.isCyclic(sid)
                && prerequisites.size() == order.prerequisites(sid).size()
                && order.prerequisites(sid).stream()
                        .map(each -> status.services.get(each))
                        .allMatch(entry ->
                                entry != null && entry.node.equals(node) && entry.state == ServiceState.STARTED);
        List<String> dependents = order.dependents(sid).stream()
                .filter(dependent -> {
                    Resource resource = resources.bySid().get(dependent);
                    return resource != null && resource.isManaged();
                })
                .toList();
        return new JobContext(
                own == null ? 0 : own.token,
                mayStart,
                guestOrder.awaitsCheck(sid),
                prerequisites,
                dependents,
                order.group(sid),
                plan,
                hungAtIo,
                findings);
    }
}
