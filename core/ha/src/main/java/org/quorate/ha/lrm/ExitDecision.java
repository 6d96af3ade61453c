package org.quorate.ha.lrm;

import static org.quorate.ha.lrm.Decision.Verdict.END;
import static org.quorate.ha.lrm.Decision.Verdict.WAIT;

import org.quorate.ha.lrm.Decision.Step;
import org.quorate.ha.lrm.Observation.Fact;
import org.quorate.ha.status.LrmMode;

/**
 * Decides how a round runs its jobs, when it ends the protection, and whether an LRM that was asked to exit may do so (spec 75 §7.4). It
 * has no side effects. An LRM that exits with its watchdog open has its node reset, and one that waits holds up a shutdown or an upgrade.
 */
final class ExitDecision {
    private ExitDecision() {}

    static Decision next(Observation seen) {
        return switch (seen.state()) {
            case WAIT_FOR_AGENT_LOCK -> whileWaiting(seen);
            case ACTIVE -> whileActive(seen);
            case MAINTENANCE -> inMaintenance(seen);
            case LOST_AGENT_LOCK -> withoutLock(seen);
        };
    }

    private static Decision whileWaiting(Observation seen) {
        // The previous LRM has left its services with the guard, and this one has not become active yet. A release
        // would leave them unprotected, and nobody could recover them if the node failed.
        boolean keepsLease = seen.has(Fact.LEASE)
                && seen.has(Fact.ACTIVE_SERVICES)
                && !seen.has(Fact.STOPS_SERVICES)
                && seen.mode() != LrmMode.DISARM;
        return switch (seen.last()) {
            case START -> keepsLease ? Step.RUN_QUEUE : Step.DRAIN_QUEUE;
            // A renewal has opened the watchdog and then failed. Nobody updates it in this state, so it would reset the
            // node.
            case DRAIN_QUEUE -> seen.ok() ? Step.RELEASE : Step.WRITE_STATUS;
            case RUN_QUEUE, RELEASE -> Step.WRITE_STATUS;
            case WRITE_STATUS -> {
                if (!seen.has(Fact.DRAINING)) {
                    yield WAIT;
                }
                if (seen.hasSucceeded(Step.RELEASE)) {
                    yield END;
                }
                // pmxcfs has stopped before the manager. No master can be told any more, so a shutdown would wait
                // forever for a release. The last report covers whatever still runs.
                yield seen.has(Fact.CURRENT_FILES) || seen.has(Fact.RUNNING_JOBS)
                        ? leaveLease(seen, WAIT)
                        : Step.ABANDON;
            }
            case ABANDON -> seen.ok() ? END : leaveLease(seen, WAIT);
            default -> endIfOk(seen);
        };
    }

    /** An active LRM comes here only to exit. */
    private static Decision whileActive(Observation seen) {
        return switch (seen.last()) {
            case START -> Step.DRAIN_QUEUE;
            case DRAIN_QUEUE -> {
                if (seen.ok() && seen.mode() == LrmMode.RESTART) {
                    // The master has not set the state freeze for every service yet, or is moving one. After a release,
                    // such a service would still count as managed but have no protection, and no LRM would finish the
                    // move.
                    yield seen.has(Fact.ACTIVE_SERVICES) ? WAIT : Step.RELEASE;
                }
                yield afterStops(seen);
            }
            default -> endIfOk(seen);
        };
    }

    private static Decision inMaintenance(Observation seen) {
        return switch (seen.last()) {
            // The last service has left. The protection ends even without an exit, so that work on the node resets
            // nothing.
            case START -> seen.has(Fact.ACTIVE_SERVICES) ? Step.RUN_ORDERS : Step.DRAIN_QUEUE;
            case DRAIN_QUEUE -> seen.ok() ? Step.RELEASE : Step.RUN_ORDERS;
            // A move has taken the place of a queued stop, and then failed. Without a new stop, the service would still
            // run when the protection is released.
            case RUN_ORDERS ->
                seen.ok() && seen.has(Fact.STOPS_SERVICES) && seen.has(Fact.NOTHING_TO_MOVE) ? Step.RUN_STOPS : WAIT;
            case RUN_STOPS -> afterStops(seen);
            default ->
                seen.ok() && seen.has(Fact.DRAINING) ? END : seen.hasTried(Step.RUN_ORDERS) ? WAIT : Step.RUN_ORDERS;
        };
    }

    /**
     * A service has not stopped for a shutdown. The LRM exits without a release, so that the watchdog or the guard ends the service, and the
     * master can recover it. After a release, the master would have no proof that the service has ended.
     */
    private static Decision afterStops(Observation seen) {
        return !seen.ok() ? WAIT : seen.has(Fact.FAILED_STOP) ? END : Step.RELEASE;
    }

    private static Decision withoutLock(Observation seen) {
        boolean hasStopped =
                seen.has(Fact.STOPS_SERVICES) && seen.hasSucceeded(Step.RUN_QUEUE) && !seen.has(Fact.FAILED_STOP);
        return switch (seen.last()) {
            case START -> Step.RUN_QUEUE;
            case RUN_QUEUE -> Step.WRITE_STATUS;
            case WRITE_STATUS -> {
                if (!seen.has(Fact.DRAINING)) {
                    yield WAIT;
                }
                // The guard has died and cannot end the lease. If the LRM waited, the guard's watchdog would turn the
                // shutdown into a reboot.
                if (hasStopped && seen.has(Fact.LEASE_ONLY) && !seen.has(Fact.GUARD_ANSWERS)) {
                    yield END;
                }
                // All nodes shut down, and the slowest loses quorum. It runs nothing any more, so it needs no reset.
                yield hasStopped || !seen.has(Fact.ACTIVE_SERVICES)
                        ? Step.ABANDON
                        : leaveLease(seen, Step.REPORT_BLOCKED_EXIT);
            }
            case ABANDON -> seen.ok() ? END : leaveLease(seen, Step.REPORT_BLOCKED_EXIT);
            case CHECK_EXIT_OVERDUE -> seen.ok() ? END : Step.REPORT_BLOCKED_EXIT;
            // The lock does not come back, and a restart must not hang forever. The LRM exits with its protection in
            // place, so an open watchdog still resets the node.
            case REPORT_BLOCKED_EXIT -> seen.mode() == LrmMode.RESTART ? Step.CHECK_LOCK_OVERDUE : WAIT;
            default -> endIfOk(seen);
        };
    }

    /**
     * Decides in any state while manager_status is outdated or being rebuilt. An old file may not list a service that runs here, so the LRM
     * never releases by it. It abandons the protection only if nothing runs, and leaves it in place after a failed stop.
     */
    static Decision withoutStatus(Observation seen) {
        return switch (seen.last()) {
            case START -> Step.RUN_WITHOUT_STATUS;
            case RUN_WITHOUT_STATUS -> Step.WRITE_STATUS;
            case WRITE_STATUS ->
                seen.has(Fact.DRAINING) && seen.hasSucceeded(Step.RUN_WITHOUT_STATUS) ? Step.ABANDON : WAIT;
            case ABANDON -> seen.ok() || seen.has(Fact.FAILED_STOP) ? END : leaveLease(seen, WAIT);
            default -> endIfOk(seen);
        };
    }

    /**
     * The node has no quorum, so it cannot end its lease, and no watchdog would end a shutdown that waits for quorum. The LRM exits all the
     * same after a while, because the guard keeps the promise without it. It does not leave a job half done.
     */
    private static Decision leaveLease(Observation seen, Decision otherwise) {
        return seen.has(Fact.LEASE_ONLY) && !seen.has(Fact.RUNNING_JOBS) ? Step.CHECK_EXIT_OVERDUE : otherwise;
    }

    /**
     * The whole cluster shuts down, and a stop on this node takes too long. The other nodes are about to power off and take the quorum with
     * them. The LRM releases while it still can, because the watchdog would otherwise reset the node, which would then stay on.
     */
    static Decision lateInClusterShutdown(Observation seen) {
        return switch (seen.last()) {
            case START -> Step.CHECK_SHUTDOWN_NEARLY_OVERDUE;
            case CHECK_SHUTDOWN_NEARLY_OVERDUE -> seen.ok() ? Step.RELEASE : Step.CHECK_SHUTDOWN_OVERDUE;
            case RELEASE -> seen.ok() ? END : Step.CHECK_SHUTDOWN_OVERDUE;
            default -> endIfOk(seen);
        };
    }

    private static Decision endIfOk(Observation seen) {
        return seen.ok() ? END : WAIT;
    }
}
