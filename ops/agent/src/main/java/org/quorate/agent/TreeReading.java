package org.quorate.agent;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A read of /etc/pve, which may never return. It has a thread of its own, one at most, and callers wait for it only so long. */
final class TreeReading {
    private record Attempt(long startNanos, CountDownLatch done) {}

    private final Runnable read;
    private @Nullable Attempt last;

    TreeReading(Runnable read) {
        this.read = read;
    }

    /**
     * Reads again, or joins the read that is under way.
     *
     * @param patience counts from the start of that read, so nobody waits for one that is known to hang
     * @return whether it has ended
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
            Thread.ofPlatform().daemon().name("tree-reading").start(() -> {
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
