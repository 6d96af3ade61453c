package org.quorate.diagnosis.gather;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.quorate.diagnosis.fact.NodeFacts;

/** The time by which something has to be done. */
record Budget(long endNanos) {
    static Budget of(Duration length) {
        return new Budget(System.nanoTime() + length.toNanos());
    }

    /** At least 1, which no call takes for "without limit". */
    int leftMs() {
        return Math.clamp((endNanos - System.nanoTime()) / 1_000_000, 1, Integer.MAX_VALUE);
    }

    Duration left() {
        return Duration.ofMillis(leftMs());
    }

    boolean isOver() {
        return System.nanoTime() - endNanos >= 0;
    }

    Budget less(long millis) {
        return new Budget(endNanos - millis * 1_000_000);
    }

    /** In a thread that no process waits for. Not a virtual one: a call that hangs in the kernel would take its carrier along. */
    static <T> Future<T> begin(String what, Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        Thread.ofPlatform().daemon().name(what).start(task);
        return task;
    }

    /** @throws IOException with a reason for people, also if the time is over */
    <T> T await(Future<T> work) throws IOException {
        try {
            return work.get(leftMs(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException late) {
            throw new Late();
        } catch (ExecutionException failed) {
            throw new IOException(reason(Objects.requireNonNullElse(failed.getCause(), failed)), failed);
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    private static String reason(Throwable failure) {
        return switch (failure) {
            case AccessDeniedException denied -> denied.getFile() + " may only be read by root";
            case NoSuchFileException missing -> missing.getFile() + " is missing";
            default -> failure.getMessage() == null ? failure.toString() : failure.getMessage();
        };
    }

    /** The time was over first. */
    static final class Late extends IOException {
        Late() {
            super(NodeFacts.LATE);
        }
    }
}
