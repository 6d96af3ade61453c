package org.quorate.system;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waiting for something observable, never for a guessed time. */
public final class Deadline {
    private static final long POLL_MILLIS = 20;

    /** A test states what is ample on an idle machine. Other tests run beside it, so it fails only after so many times that. */
    static final int BUSY_MACHINE_FACTOR = 4;

    private final long endNanos;
    private final Duration limit;

    private Deadline(Duration limit) {
        this.limit = limit;
        this.endNanos = System.nanoTime() + limit.toNanos();
    }

    public static Deadline in(Duration limit) {
        return new Deadline(limit);
    }

    public static Deadline seconds(long seconds) {
        return new Deadline(Duration.ofSeconds(seconds));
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
        if (!isMetBy(condition) && !in(grace).isMetBy(condition)) {
            throw new AssertionError(
                    "not within " + limit.plus(grace).toSeconds() + " s: " + what + "\nbut: " + actual.get());
        }
    }

    /** Waits until the condition holds; false if the time passes before. */
    public boolean isMetBy(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            if (passed()) {
                return false;
            }
            pause();
        }
        return true;
    }

    public void await(String what, BooleanSupplier condition) {
        await(what, condition, () -> "still not so");
    }

    /** Lets the time pass: for tests that watch that nothing happens. */
    public void elapse() {
        while (!passed()) {
            pause();
        }
    }

    private static void pause() {
        try {
            Thread.sleep(POLL_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting", e);
        }
    }
}
