package org.quorate.management.host;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Waiting with an end. */
public final class Waiting {
    private static final Duration LOOK_EVERY = Duration.ofMillis(100);

    /** What is waited for. */
    @FunctionalInterface
    public interface Goal {
        boolean isReached() throws IOException;
    }

    private Waiting() {}

    /** Whether it was reached in time. */
    public static boolean upTo(int seconds, Goal goal) throws IOException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        while (!goal.isReached()) {
            if (System.nanoTime() - end > 0) {
                return false;
            }
            pause(LOOK_EVERY);
        }
        return true;
    }

    public static void pause(Duration time) throws InterruptedIOException {
        try {
            Thread.sleep(time);
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    /** The thread stays interrupted, so that whoever takes this for a passing failure meets it again. */
    static InterruptedIOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("interrupted");
    }
}
