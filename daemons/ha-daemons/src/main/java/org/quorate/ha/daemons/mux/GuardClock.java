package org.quorate.ha.daemons.mux;

import java.io.IOException;
import java.util.function.LongSupplier;

/**
 * The guard's clock, which is never slewed, never goes back, and counts the time in which the machine is suspended. It continues across
 * an upgrade. A suspend while no guard ran does not count. One thread uses an instance.
 */
final class GuardClock {
    private final LongSupplier rawMillis;
    private final LongSupplier suspendedMillis;
    private final long uncountedMillis;
    private long countedMillis;

    /**
     * Continues the clock of the previous guard.
     *
     * @param suspendedMillis a lower bound of the time for which the machine was suspended since its boot
     */
    GuardClock(LongSupplier rawMillis, LongSupplier suspendedMillis, GuardFiles files) throws IOException {
        this.rawMillis = rawMillis;
        this.suspendedMillis = suspendedMillis;
        uncountedMillis = files.suspendedAtFirstStart(suspendedMillis.getAsLong());
    }

    long millis() {
        countedMillis = Math.max(countedMillis, suspendedMillis.getAsLong() - uncountedMillis);
        return rawMillis.getAsLong() + countedMillis;
    }
}
