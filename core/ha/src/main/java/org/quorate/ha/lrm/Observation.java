package org.quorate.ha.lrm;

import java.util.Map;
import java.util.Set;
import org.quorate.ha.lrm.Decision.Step;
import org.quorate.ha.status.LrmMode;
import org.quorate.ha.status.LrmState;

/**
 * What the LRM knows when it decides. It comes from memory alone, so whatever needs a file or a clock is a {@link Step}.
 *
 * @param results whether each step of this decision has succeeded
 */
record Observation(LrmState state, LrmMode mode, Set<Fact> facts, Step last, Map<Step, Boolean> results) {
    enum Fact {
        /** The LRM was asked to exit, and is dealing with its services. */
        DRAINING,
        /** The exit is a shutdown or a reboot for which the services are stopped. */
        STOPS_SERVICES,
        FAILED_STOP,
        RUNNING_JOBS,
        /** The master assigns a service to this node, in any state. */
        ASSIGNED_SERVICES,
        /** The master expects this node to protect a service, or to finish a move. */
        ACTIVE_SERVICES,
        /** The master has recorded the node's maintenance, and moves nothing from or to the node. */
        NOTHING_TO_MOVE,
        DISARMING,
        FENCE_REQUESTED,
        /** The round began with a fresh list of members and a binding status. */
        CURRENT_FILES,
        /** The guard has been given services. */
        LEASE,
        /** The guard has services and the LRM has no watchdog open, so the LRM's exit resets nothing. */
        LEASE_ONLY,
        /** The guard runs services, and too few guards renew its lease or no binding status says whether they are still wanted. */
        LEASE_NEEDS_LRM,
        GUARD_ANSWERS
    }

    boolean has(Fact fact) {
        return facts.contains(fact);
    }

    /** Returns whether the last step has succeeded. */
    boolean ok() {
        return hasSucceeded(last);
    }

    boolean hasSucceeded(Step step) {
        return results.getOrDefault(step, false);
    }

    boolean hasTried(Step step) {
        return results.containsKey(step);
    }
}
