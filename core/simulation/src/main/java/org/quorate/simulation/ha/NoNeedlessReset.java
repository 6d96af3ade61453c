package org.quorate.simulation.ha;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.simulation.InvariantViolation;

/**
 * A watchdog resets a machine only after a fault. What an operator does through the manager, such as a migration or a
 * restart of its daemons, is no fault.
 */
final class NoNeedlessReset {
    /** A lost lock or a fence request shows within three rounds, and a reset follows at most 100 s after that. */
    static final long AFTERMATH_NANOS = 130 * HaSimulation.SECOND;

    private final Map<HaMachine, Long> lastAbsentNanos = new HashMap<>();
    private long lastFaultNanos = Long.MIN_VALUE;

    void onFault(long nowNanos) {
        lastFaultNanos = nowNanos;
    }

    void sample(List<HaMachine> machines, WorkingGroup group, long nowNanos) {
        for (HaMachine machine : machines) {
            if (!group.has(machine)) {
                lastAbsentNanos.put(machine, nowNanos);
            }
        }
    }

    /** Returns the violation if this machine is reset now, or null if there is none. */
    @Nullable
    InvariantViolation violation(HaMachine machine, long nowNanos) {
        if (lastFaultNanos == Long.MIN_VALUE) {
            return violation(machine, nowNanos, "there has been no fault");
        }
        long quietNanos = nowNanos - Math.max(lastFaultNanos, lastAbsentNanos.getOrDefault(machine, 0L));
        return quietNanos <= AFTERMATH_NANOS
                ? null
                : violation(
                        machine,
                        nowNanos,
                        "it has worked without a fault for " + quietNanos / HaSimulation.SECOND + " s");
    }

    private static InvariantViolation violation(HaMachine machine, long nowNanos, String although) {
        return new InvariantViolation(
                "NoNeedlessReset",
                "node %d is reset at %d s, although %s"
                        .formatted(machine.nodeId(), nowNanos / HaSimulation.SECOND, although));
    }
}
