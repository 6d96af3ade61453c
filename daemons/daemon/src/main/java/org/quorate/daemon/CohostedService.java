package org.quorate.daemon;

import java.util.concurrent.CountDownLatch;

/**
 * Another service that runs in the daemon's process. The ring does not wait for it, and keeps running if it starts
 * late, fails or exits.
 */
@FunctionalInterface
public interface CohostedService {
    /** A service that does nothing. */
    CohostedService NONE = ringEnded -> {};

    /**
     * Runs the service until the ring has ended; it may return earlier. It is called on a thread without the ring's
     * priority, so the threads that it starts do not have that priority either. It reports its own errors.
     *
     * @param ringEnded is released when the service must stop; the process then waits for it
     */
    void run(CountDownLatch ringEnded) throws InterruptedException;
}
