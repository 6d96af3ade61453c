package org.quorate.posix;

import java.time.Instant;

/** Reads the system's monotonic and real-time clocks, whose values the daemon passes to the deterministic modules. */
public final class SystemClocks {
    private SystemClocks() {}

    /** Returns monotonic nanoseconds from an arbitrary origin. The JVM reads CLOCK_MONOTONIC without a system call. */
    public static long monotonicNanos() {
        return System.nanoTime();
    }

    /** Returns the nanoseconds since 1970-01-01 UTC. The value jumps when the clock is set. */
    public static long realtimeNanos() {
        Instant now = Instant.now();
        return now.getEpochSecond() * 1_000_000_000L + now.getNano();
    }
}
