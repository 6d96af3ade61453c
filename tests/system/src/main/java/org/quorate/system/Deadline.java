package org.quorate.system;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waiting for something observable, never for a guessed time. */
public final class Deadline {
    private static final long SHORTEST_POLL_MILLIS = 20;
    private static final long LONGEST_POLL_MILLIS = 150;

    /** A test states what is ample on an idle machine. Other tests run beside it, so it fails only after so many times that. */
    static final int BUSY_MACHINE_FACTOR = 4;

    private final long endNanos;
    private final Duration limit;
    private final long longestPollMillis;

    private Deadline(Duration limit, long longestPollMillis) {
        this.limit = limit;
        this.longestPollMillis = longestPollMillis;
        this.endNanos = System.nanoTime() + limit.toNanos();
    }

    public static Deadline in(Duration limit) {
        return new Deadline(limit, LONGEST_POLL_MILLIS);
    }

    /** For a wait whose length is measured: it notices its condition within 20 ms, however long it lasts. */
    public static Deadline measuredIn(Duration limit) {
        return new Deadline(limit, SHORTEST_POLL_MILLIS);
    }

    public static Deadline seconds(long seconds) {
        return in(Duration.ofSeconds(seconds));
    }

    public boolean passed() {
        return System.nanoTime() - endNanos >= 0;
    }

    /**
     * Waits until the condition holds, and fails with the description and what is there instead. The limit only ends a test that hangs; it is no
     * claim about speed.
     */
    public void await(String what, BooleanSupplier condition, Supplier<String> actual) {
        Duration grace = limit.multipliedBy(BUSY_MACHINE_FACTOR - 1);
        if (!isMetBy(condition) && !new Deadline(grace, longestPollMillis).isMetBy(condition)) {
            throw new AssertionError(
                    "not within " + limit.plus(grace).toSeconds() + " s: " + what + "\nbut: " + actual.get());
        }
    }

    /** Waits until the condition holds; false if the time passes before. */
    public boolean isMetBy(BooleanSupplier condition) {
        // Many conditions start a program or read a log, so a long wait asks less often.
        long pollMillis = SHORTEST_POLL_MILLIS;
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
        await(what, condition, () -> "still not so");
    }

    /** Lets the time pass: for tests that watch that nothing happens. */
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
