package org.quorate.agent;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs a read of /etc/pve, which may never return, in at most one background thread. Callers wait for it with a
 * timeout.
 */
final class TimeLimitedPveRead {
    private record Attempt(long startNanos, CountDownLatch done) {}

    /** This is short, because nodes that query facts have little time. */
    static final Duration USUAL_TIMEOUT = Duration.ofMillis(400);

    /** Starting a thread costs more than most reads. */
    private static final Executor THREADS = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("tree-reading").factory());

    private final Runnable read;
    private @Nullable Attempt last;

    TimeLimitedPveRead(Runnable read) {
        this.read = read;
    }

    /**
     * Starts a new read, or joins the one in progress.
     *
     * @param patience the timeout, counted from the start of that read, so that nobody waits for a read that is known
     *     to hang
     * @return whether the read has finished
     */
    boolean await(Duration patience) {
        Attempt attempt = begin();
        try {
            return attempt.done.await(
                    patience.toNanos() - (System.nanoTime() - attempt.startNanos), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private synchronized Attempt begin() {
        if (last == null || last.done.getCount() == 0) {
            Attempt next = new Attempt(System.nanoTime(), new CountDownLatch(1));
            THREADS.execute(() -> {
                try {
                    read.run();
                } finally {
                    next.done.countDown();
                }
            });
            last = next;
        }
        return last;
    }
}
