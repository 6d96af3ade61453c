package org.quorate.management.ha;

import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.ha.config.RequestedState;
import org.quorate.ha.config.Resource;
import org.quorate.ha.config.Resources;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.RunState;
import org.quorate.ha.status.ServiceEntry;

/** The managed services, and the nodes to which the master has assigned them. */
public record HaAssignments(Resources resources, ManagerStatus status) {
    /** Returns the services that belong to the node or move to it, in any state. During a rebuild of the status, any service may. */
    SortedSet<String> on(String node) {
        SortedSet<String> sids = new TreeSet<>();
        resources.bySid().forEach((sid, resource) -> {
            ServiceEntry entry = status.services.get(sid);
            boolean isAssigned = entry != null && (node.equals(entry.node) || node.equals(entry.target));
            if (resource.isManaged() && (isAssigned || status.isRebuilding || node.equals(resource.home()))) {
                sids.add(sid);
            }
        });
        return sids;
    }

    /** Returns the services that are not known to be stopped. */
    public SortedSet<String> mayRun() {
        SortedSet<String> sids = new TreeSet<>();
        resources.bySid().forEach((sid, resource) -> {
            if (resource.isManaged() && !isStopped(resource)) {
                sids.add(sid);
            }
        });
        return sids;
    }

    SortedSet<String> mayRunOn(String node) {
        SortedSet<String> sids = on(node);
        sids.retainAll(mayRun());
        return sids;
    }

    private boolean isStopped(Resource resource) {
        ServiceEntry entry = status.services.get(resource.sid());
        boolean isWanted = resource.state() == RequestedState.STARTED;
        if (status.isRebuilding) {
            return false;
        }
        if (entry == null) {
            return !isWanted;
        }
        return switch (entry.state) {
            case RECOVERY -> true;
            case STOPPED -> !isWanted;
            // Proxmox's master does not record what a service did before it got this state.
            case FREEZE -> !isWanted && (status.fencing == null || entry.runState == RunState.STOPPED);
            default -> false;
        };
    }

    /** Returns whether all nodes have released their watchdogs and leases. */
    boolean isDisarmed() {
        return status.disarm != null && status.disarm.complete();
    }
}
