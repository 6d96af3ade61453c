package org.quorate.simulation.ha;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The locks that a file system like Proxmox's lets expire late, because it ages them by a wall clock that was set back.
 * A lock is delayed by as much as the step, and only until it is renewed or removed.
 */
final class DelayedLocks {
    private record Renewal(String lock, int time) {}

    private final Map<Renewal, Long> delayedUntilNanos = new HashMap<>();

    /**
     * Records a step.
     *
     * @param locks the time of the last renewal of each lock, by its name
     */
    void onClockSetBack(long nowNanos, long stepNanos, Map<String, Integer> locks) {
        locks.forEach((lock, time) -> delayedUntilNanos.merge(
                new Renewal(lock, time), nowNanos + stepNanos, (until, _) -> Math.max(until, nowNanos) + stepNanos));
    }

    boolean isDelayed(String lock, long nowNanos, Supplier<Map<String, Integer>> locks) {
        delayedUntilNanos.values().removeIf(until -> until <= nowNanos);
        Integer time = delayedUntilNanos.isEmpty() ? null : locks.get().get(lock);
        return time != null && delayedUntilNanos.containsKey(new Renewal(lock, time));
    }
}
