package org.quorate.management.spi;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;

/** The clocks of a machine, with methods to sleep and to wait for a condition. */
public interface HostClock extends InstantSource {
    /** A condition that is waited for. */
    @FunctionalInterface
    interface WaitCondition {
        boolean isReached() throws IOException;
    }

    /** Returns the monotonic clock, whose origin is arbitrary. */
    long nanoTime();

    /** Sleeps. An interrupted thread stays interrupted, so that code which retries after a failure meets the interrupt again. */
    void pause(Duration time) throws InterruptedIOException;

    /** Tests the goal every 100 ms, and returns whether it was reached in time. */
    default boolean waitUntil(int seconds, WaitCondition waitCondition) throws IOException {
        long end = nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        while (!waitCondition.isReached()) {
            if (nanoTime() - end > 0) {
                return false;
            }
            pause(Duration.ofMillis(100));
        }
        return true;
    }
}
