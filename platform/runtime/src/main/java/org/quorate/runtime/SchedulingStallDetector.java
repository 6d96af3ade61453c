package org.quorate.runtime;

import static org.quorate.config.key.TotemKeys.TOKEN_MS;

import org.quorate.engine.Node;

/**
 * Detects that this thread was not scheduled when it should have been (spec 50 §22.7). It checks at intervals of a
 * third of the token timeout, and reports a stall if more than four fifths of the timeout have passed since the last
 * check.
 */
final class SchedulingStallDetector {
    private static final long NANOS_PER_MS = 1_000_000;

    private long lastRunNanos;
    private long plannedTokenNanos;
    private long nextDeadlineNanos = Long.MAX_VALUE;

    void start(long nowNanos) {
        lastRunNanos = nowNanos;
        nextDeadlineNanos = nowNanos;
    }

    long nextDeadlineNanos() {
        return nextDeadlineNanos;
    }

    void check(long nowNanos, Node node) {
        if (nowNanos < nextDeadlineNanos) {
            return;
        }
        long tokenNanos = node.configuration().totem().get(TOKEN_MS) * NANOS_PER_MS;
        long gap = nowNanos - lastRunNanos;
        // A reload may have shortened the timeout since this check was scheduled.
        long threshold = Math.max(tokenNanos, plannedTokenNanos) / 5 * 4;
        if (gap > threshold) {
            node.onSchedulingGap(nowNanos, System.currentTimeMillis(), gap, threshold);
        }
        lastRunNanos = nowNanos;
        plannedTokenNanos = tokenNanos;
        nextDeadlineNanos = nowNanos + tokenNanos / 3;
    }
}
