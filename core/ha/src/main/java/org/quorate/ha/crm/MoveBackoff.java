package org.quorate.ha.crm;

import java.util.Objects;
import java.util.Optional;
import org.quorate.ha.status.FailedMove;
import org.quorate.ha.status.JobResult;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;

/**
 * Keeps a service on its node after a move has failed. Proxmox orders the move again in the same round, so a container that it has shut
 * down and then refuses to migrate is never started.
 */
record MoveBackoff(Round round, String sid, ServiceEntry entry) {
    /**
     * Records the failure of the move that the entry still describes. A container that refuses its stop, as during a backup, is not held:
     * it would miss the end of the backup, and a shutdown that left it to the failover would end in a reset.
     */
    void noteFailure() {
        if (round.env.policy().backsOffFailedMoves()) {
            JobResult result = round.reports.of(entry.node).results().get(entry.uid);
            int count = entry.failedMove == null ? 1 : entry.failedMove.count() + 1;
            entry.failedMove = new FailedMove(
                    Objects.requireNonNullElse(entry.target, ""),
                    now(),
                    result != null && result.exitCode() == JobResult.NOT_STOPPED ? 0 : count,
                    result == null ? "" : result.cause());
        }
    }

    /** Ends the back-off, because the operator who begins a maintenance may have fixed the cause. */
    void end() {
        FailedMove move = entry.failedMove;
        if (move != null) {
            entry.failedMove = new FailedMove(move.target(), move.atSeconds(), 0, move.cause());
        }
    }

    void expire() {
        if (entry.failedMove != null && entry.failedMove.hasExpired(now())) {
            entry.failedMove = null;
        }
    }

    /** Returns whether the LRM has yet to start the service again. Even a command waits for that. */
    boolean awaitsRestart() {
        return entry.failedMove != null
                && !entry.running
                && !entry.isFailing
                && round.reports.resultOf(entry).isEmpty();
    }

    /** Returns whether the master orders no move on its own. A target that has left may have been the cause, and is not chosen again. */
    boolean holds() {
        FailedMove move = entry.failedMove;
        return awaitsRestart()
                || (move != null && move.backoffLeft(sid, now()) > 0 && round.status.isOnline(move.target()));
    }

    /** Returns the node on which the service or another of its start order is held. They can only run together. */
    Optional<String> heldOn() {
        if (holds()) {
            return Optional.of(entry.node);
        }
        for (String member : round.configured.order().group(sid)) {
            ServiceEntry other = round.status.services.get(member);
            if (other != null && other.state == ServiceState.STARTED) {
                MoveBackoff backoff = new MoveBackoff(round, member, other);
                if (backoff.holds() && (other.node.equals(entry.node) || backoff.staysUp())) {
                    return Optional.of(other.node);
                }
            }
        }
        return Optional.empty();
    }

    /** Returns whether the service is stuck on a node that shuts down with the policy {@code migrate}. */
    boolean isOnLeavingNode() {
        return entry.failedMove != null && !staysUp();
    }

    private boolean staysUp() {
        return round.status.isOnline(entry.node)
                || (round.status.stateOf(entry.node) == NodeState.MAINTENANCE
                        && round.status.isMaintenanceRequested(entry.node));
    }

    private long now() {
        return round.env.clock().epochSeconds();
    }
}
