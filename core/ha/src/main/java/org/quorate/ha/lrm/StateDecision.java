package org.quorate.ha.lrm;

import static org.quorate.ha.lrm.Decision.Verdict.WAIT;
import static org.quorate.ha.status.LrmState.ACTIVE;
import static org.quorate.ha.status.LrmState.LOST_AGENT_LOCK;
import static org.quorate.ha.status.LrmState.MAINTENANCE;
import static org.quorate.ha.status.LrmState.WAIT_FOR_AGENT_LOCK;

import org.quorate.ha.lrm.Decision.Enter;
import org.quorate.ha.lrm.Decision.Step;
import org.quorate.ha.lrm.Observation.Fact;
import org.quorate.ha.status.LrmMode;

/** Decides at the start of each round whether the LRM gets, keeps or gives up its protection (spec 75 §7.2). It has no side effects. */
final class StateDecision {
    private StateDecision() {}

    static Decision next(Observation seen) {
        // The master has asked to fence this node, and will start its services elsewhere once the node is proven to
        // have ended them. A renewal would postpone the reset or resume paused services, and they could then run twice.
        if (seen.last() == Step.START && seen.has(Fact.FENCE_REQUESTED)) {
            return seen.state() == ACTIVE || seen.state() == MAINTENANCE ? Step.REPORT_FENCE_REQUEST : WAIT;
        }
        if (seen.last() == Step.REPORT_FENCE_REQUEST) {
            return new Enter(LOST_AGENT_LOCK);
        }
        return switch (seen.state()) {
            case WAIT_FOR_AGENT_LOCK, LOST_AGENT_LOCK -> withoutLock(seen);
            case ACTIVE -> whileActive(seen);
            case MAINTENANCE -> inMaintenance(seen);
        };
    }

    private static Decision withoutLock(Observation seen) {
        // A node without services gets no protection, so that a loss of quorum does not reset it. An LRM that has lost
        // its lock always tries, because its watchdog may still be open. So does a restarted LRM whose guard has kept
        // the services, if the lease needs it: without an extension, the guard would contain healthy services.
        boolean isWanted = seen.state() == LOST_AGENT_LOCK
                || (seen.mode() != LrmMode.DISARM && seen.has(Fact.ACTIVE_SERVICES))
                || seen.has(Fact.LEASE_NEEDS_LRM);
        return switch (seen.last()) {
            case START -> isWanted ? Step.CHECK_QUORUM : WAIT;
            case CHECK_QUORUM -> seen.ok() ? Step.RENEW : WAIT;
            default -> seen.ok() ? new Enter(ACTIVE) : WAIT;
        };
    }

    private static Decision whileActive(Observation seen) {
        return switch (seen.last()) {
            case START -> Step.RENEW;
            case RENEW -> seen.ok() ? afterRenewal(seen) : new Enter(LOST_AGENT_LOCK);
            // The operator disarms HA while a start is under way. The protection stays until the job has ended, because
            // the master may only learn that the node is unprotected together with what runs on it.
            case DRAIN_QUEUE -> seen.ok() ? Step.REPORT_DISARMING : WAIT;
            case REPORT_DISARMING -> Step.RELEASE;
            case RUN_QUEUE -> seen.ok() ? Step.COUNT_IDLE_ROUND : Step.RESET_IDLE_ROUNDS;
            case RESET_IDLE_ROUNDS -> WAIT;
            // The last service left long ago. With its watchdog open, the node would be reset for nothing if it lost
            // quorum.
            case COUNT_IDLE_ROUND -> seen.ok() ? Step.RELEASE : WAIT;
            // After a failed release the watchdog is still open, so the LRM stays active and goes on updating it.
            default -> seen.ok() ? new Enter(WAIT_FOR_AGENT_LOCK) : WAIT;
        };
    }

    private static Decision afterRenewal(Observation seen) {
        return switch (seen.mode()) {
            case MAINTENANCE -> new Enter(MAINTENANCE);
            case DISARM -> Step.DRAIN_QUEUE;
            default -> seen.has(Fact.ASSIGNED_SERVICES) ? Step.RESET_IDLE_ROUNDS : Step.RUN_QUEUE;
        };
    }

    private static Decision inMaintenance(Observation seen) {
        // Services and jobs that have not left yet need the protection. An empty node renews nothing, so it can be
        // unplugged.
        Step keepProtection = seen.has(Fact.ACTIVE_SERVICES) ? Step.RENEW : Step.RUN_QUEUE;
        boolean continues = seen.mode() == LrmMode.MAINTENANCE;
        return switch (seen.last()) {
            case START ->
                seen.has(Fact.DISARMING) && !seen.has(Fact.ACTIVE_SERVICES) ? Step.DRAIN_QUEUE : keepProtection;
            case DRAIN_QUEUE -> seen.ok() ? Step.REPORT_DISARMING : keepProtection;
            case REPORT_DISARMING -> Step.RELEASE;
            // The release has failed and left the watchdog open. Without a renewal, disarming HA would reset the node.
            case RELEASE -> seen.ok() ? new Enter(WAIT_FOR_AGENT_LOCK) : Step.RENEW;
            case RUN_QUEUE -> seen.ok() && continues ? WAIT : Step.RENEW;
            // The maintenance has ended, or a shutdown has replaced it. Only an active LRM then stops its services.
            default ->
                !seen.ok()
                        ? new Enter(LOST_AGENT_LOCK)
                        : continues || seen.hasTried(Step.RELEASE) ? WAIT : new Enter(ACTIVE);
        };
    }
}
