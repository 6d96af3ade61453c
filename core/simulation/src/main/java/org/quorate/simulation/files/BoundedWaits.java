package org.quorate.simulation.files;

import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.replication.ReplicationSettings;
import org.quorate.simulation.InvariantViolation;

/**
 * Checks that no caller waits forever for an unresponsive cluster (docs/operating/cluster-filesystem.md, "What to
 * expect"). As long as the called process runs, a caller gets an answer within {@link ReplicationSettings#answerWithin} plus two
 * ticks.
 */
final class BoundedWaits {
    private static final long SECOND = 1_000_000_000L;
    private static final long TICKS = 3 * SECOND;

    private BoundedWaits() {}

    /**
     * Returns the violation, or null if there is none.
     *
     * @param caller the request
     * @param waitedNanos how long the caller has waited so far
     * @param isPaused whether the called process is paused; the caller then has to wait, as with any paused process
     */
    static @Nullable InvariantViolation violation(
            FileWorkloadClient.PendingChange caller, long waitedNanos, ReplicationSettings settings, boolean isPaused) {
        return isPaused || waitedNanos <= settings.answerWithin() * SECOND + TICKS
                ? null
                : new InvariantViolation(
                        "BoundedWaits", caller + " has waited for an answer for " + waitedNanos / SECOND + " s");
    }
}
