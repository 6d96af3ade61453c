package org.quorate.daemon;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.LogSubsystem;

/**
 * The thread that runs the daemon's {@link CohostedService}. It is created before the calling thread raises its priority,
 * which new threads inherit, and starts working when the ring does.
 */
final class CohostedServiceThread implements AutoCloseable {
    /** How long a shutdown waits for the service. It is more than the file system needs to write its pending data. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

    private final CohostedService cohostedService;
    private final Log log;
    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch ringEnded = new CountDownLatch(1);
    private final Thread thread;
    private final Duration stopTimeout;
    private boolean isClosed;

    CohostedServiceThread(CohostedService cohostedService, Log log) {
        this(cohostedService, log, STOP_TIMEOUT);
    }

    CohostedServiceThread(CohostedService cohostedService, Log log, Duration stopTimeout) {
        this.cohostedService = cohostedService;
        this.log = log;
        this.stopTimeout = stopTimeout;
        this.thread = Thread.ofPlatform().daemon().name("companion").start(this::run);
    }

    /** Signals that the ring is starting. */
    void begin() {
        begun.countDown();
    }

    private void run() {
        try {
            begun.await();
            if (ringEnded.getCount() > 0) {
                cohostedService.run(ringEnded);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | Error e) {
            log.log(
                    LogSubsystem.MAIN,
                    Level.CRIT,
                    "The cluster file system in this process has stopped with an internal error, please report it: %s",
                    e.toString());
        }
    }

    /**
     * Stops the service and waits for it. The wait is limited, because a new daemon must wait for this one. Without
     * {@link #begin}, the service never runs.
     */
    @Override
    public void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        ringEnded.countDown();
        begun.countDown();
        try {
            if (!thread.join(stopTimeout)) {
                log.log(
                        LogSubsystem.MAIN,
                        Level.CRIT,
                        "The cluster file system in this process did not stop within %d s; the daemon exits anyway",
                        stopTimeout.toSeconds());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
