package org.quorate.runtime;

/** The node's clock. It counts the nanoseconds since its creation and is never negative. */
public final class MonotonicClock {
    private final long origin = System.nanoTime();

    public long nanos() {
        return System.nanoTime() - origin;
    }
}
