package org.quorate.simulation;

/** The monotonic clock of one machine. It follows the virtual time of the run, and may run slightly fast or slow. */
final class SimulatedClock {
    private static final long MILLION = 1_000_000;

    private int driftPpm;
    private long changedAtNanos;
    private long localAtChangeNanos;

    /**
     * Sets the drift from now on.
     *
     * @param ppm how many µs per second the clock gains; negative if it is slow
     */
    void drift(long nowNanos, int ppm) {
        localAtChangeNanos = local(nowNanos);
        changedAtNanos = nowNanos;
        driftPpm = ppm;
    }

    int driftPpm() {
        return driftPpm;
    }

    /** Converts a time of the run to this clock's reading. */
    long local(long nowNanos) {
        long elapsed = nowNanos - changedAtNanos;
        return localAtChangeNanos + elapsed + scaled(elapsed, driftPpm, MILLION);
    }

    /** Returns the earliest time of the run at which this clock reads {@code localNanos} or more. */
    long global(long localNanos) {
        if (driftPpm == 0) {
            return localNanos - localAtChangeNanos + changedAtNanos;
        }
        long elapsed = localNanos - localAtChangeNanos;
        long global = changedAtNanos + elapsed - scaled(elapsed, driftPpm, MILLION + driftPpm);
        while (local(global) < localNanos) {
            global++;
        }
        return global;
    }

    /** Computes {@code value * factor / divisor}, even if the product needs more than 64 bits. */
    private static long scaled(long value, long factor, long divisor) {
        return value / divisor * factor + value % divisor * factor / divisor;
    }
}
