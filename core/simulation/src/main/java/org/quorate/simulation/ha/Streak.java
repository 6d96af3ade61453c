package org.quorate.simulation.ha;

/** Remembers when a sampled condition last held for long enough to be of use. */
final class Streak {
    private static final long BROKEN = Long.MAX_VALUE;

    private final long neededNanos;
    private long sinceNanos = BROKEN;
    private long lastNanos;

    Streak(long neededNanos) {
        this.neededNanos = neededNanos;
    }

    /** Returns whether the condition has now held for long enough. */
    boolean sample(boolean holds, long nowNanos) {
        sinceNanos = holds ? Math.min(sinceNanos, nowNanos) : BROKEN;
        boolean isEnough = holds && nowNanos - sinceNanos >= neededNanos;
        lastNanos = isEnough ? nowNanos : lastNanos;
        return isEnough;
    }

    long missingNanos(long nowNanos) {
        return nowNanos - lastNanos;
    }
}
