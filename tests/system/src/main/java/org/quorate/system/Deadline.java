package org.quorate.system;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for an observable condition, so that tests need not sleep for a guessed time. */
public final class Deadline {
    private static final long SHORTEST_POLL_MILLIS = 20;
    private static final long LONGEST_POLL_MILLIS = 150;
    private static final long SLOW_POLL_MILLIS = 1000;

    /**
     * A test states a limit that is ample on an idle machine. Other tests run at the same time, so the limit is
     * multiplied by this factor.
     */
    static final int BUSY_MACHINE_FACTOR = 4;

    private final long endNanos;
    private final Duration limit;
    private final long firstPollMillis;
    private final long longestPollMillis;

    private Deadline(Duration limit, long firstPollMillis, long longestPollMillis) {
        this.limit = limit;
        this.firstPollMillis = firstPollMillis;
        this.longestPollMillis = longestPollMillis;
        this.endNanos = System.nanoTime() + limit.toNanos();
    }

    public static Deadline in(Duration limit) {
        return new Deadline(limit, SHORTEST_POLL_MILLIS, LONGEST_POLL_MILLIS);
    }

    /**
     * Returns a deadline for a wait whose length is measured. It notices its condition within 20 ms, however long the
     * wait lasts.
     */
    public static Deadline measuredIn(Duration limit) {
        return new Deadline(limit, SHORTEST_POLL_MILLIS, SHORTEST_POLL_MILLIS);
    }

    /** Returns a deadline for a wait of minutes, which checks its condition about once a second. */
    public static Deadline slowlyPolled(Duration limit) {
        return new Deadline(limit, SLOW_POLL_MILLIS, SLOW_POLL_MILLIS);
    }

    public static Deadline seconds(long seconds) {
        return in(Duration.ofSeconds(seconds));
    }

    public boolean passed() {
        return System.nanoTime() - endNanos >= 0;
    }

    /**
     * Waits until the condition holds, or fails with the description and the actual state. The limit only ends a test
     * that hangs; it is not an assertion about speed.
     */
    public void await(String what, BooleanSupplier condition, Supplier<String> actual) {
        Duration grace = limit.multipliedBy(BUSY_MACHINE_FACTOR - 1);
        if (!isMetBy(condition) && !new Deadline(grace, longestPollMillis, longestPollMillis).isMetBy(condition)) {
            throw new AssertionError("timed out after " + limit.plus(grace).toSeconds() + " s waiting for: " + what
                    + "\nactual: " + actual.get());
        }
    }

    /** Waits until the condition holds, and returns false if the deadline passes first. */
    public boolean isMetBy(BooleanSupplier condition) {
        // Many conditions start a program or read a log, so a long wait polls less often.
        long pollMillis = firstPollMillis;
        while (!condition.getAsBoolean()) {
            if (passed()) {
                return false;
            }
            pause(pollMillis);
            pollMillis = Math.min(pollMillis + pollMillis / 8, longestPollMillis);
        }
        return true;
    }

    public void await(String what, BooleanSupplier condition) {
        await(what, condition, () -> "the condition is still false");
    }

    /** Sleeps until the deadline. This is for tests that check that nothing happens. */
    public void elapse() {
        while (!passed()) {
            pause(SHORTEST_POLL_MILLIS);
        }
    }

    private static void pause(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting", e);
        }
    }
}
