package org.quorate.simulation.files;

import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.replication.QdeviceTimeouts;
import org.quorate.clusterfs.replication.RingTimeouts;
import org.quorate.simulation.InvariantViolation;

/**
 * Checks that no caller waits forever for an unresponsive cluster. As long as the called process runs, a caller gets an answer within the
 * call timeout (docs/internals/filesystem-guarantees.md#the-call-timeout), plus 3 s for the ticks of the process.
 */
final class BoundedWaits {
    private static final long SECOND = 1_000_000_000L;
    private static final long TICKS = 3 * SECOND;

    private final long boundNanos;

    /** The documented rule is repeated here, so that the check does not rely on the code that it checks. */
    BoundedWaits(RingTimeouts ring, QdeviceTimeouts device) {
        long millis = Math.max(2 * ring.token() + ring.consensus(), 2 * device.timeout());
        boundNanos = Math.clamp(Math.ceilDiv(millis, 1000) + 10, 30, 110) * SECOND + TICKS;
    }

    /** Returns the violation, or null if there is none. */
    @Nullable
    InvariantViolation violation(FileWorkloadClient.PendingChange caller, long nowNanos) {
        long waitedNanos = nowNanos - caller.sinceNanos();
        return caller.process().isPaused() || waitedNanos <= boundNanos
                ? null
                : new InvariantViolation(
                        "BoundedWaits", caller + " has waited for an answer for " + waitedNanos / SECOND + " s");
    }
}
