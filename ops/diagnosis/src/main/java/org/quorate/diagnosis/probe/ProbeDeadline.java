package org.quorate.diagnosis.probe;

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

/** The deadline by which a probe or a query must finish. */
public record ProbeDeadline(long endNanos) {
    public static ProbeDeadline of(Duration length) {
        return new ProbeDeadline(System.nanoTime() + length.toNanos());
    }

    /** Returns the remaining time. It is at least 1, because some calls take 0 to mean no timeout. */
    public int leftMs() {
        return Math.clamp((endNanos - System.nanoTime()) / 1_000_000, 1, Integer.MAX_VALUE);
    }

    public Duration left() {
        return Duration.ofMillis(leftMs());
    }

    public boolean isOver() {
        return System.nanoTime() - endNanos >= 0;
    }

    public ProbeDeadline less(long millis) {
        return new ProbeDeadline(endNanos - millis * 1_000_000);
    }

    /**
     * Runs the work in a daemon thread. It is not a virtual thread, because a call that hangs in the kernel would block
     * the carrier thread.
     */
    public static <T> Future<T> begin(String what, Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        Thread.ofPlatform().daemon().name(what).start(task);
        return task;
    }

    /**
     * Waits for the result until the deadline.
     *
     * @throws IOException with a readable reason if the work fails or the deadline passes
     */
    public <T> T await(Future<T> work) throws IOException {
        try {
            return work.get(leftMs(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException late) {
            throw new DeadlineExceededException();
        } catch (ExecutionException failed) {
            throw new IOException(reason(Objects.requireNonNullElse(failed.getCause(), failed)), failed);
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    private static String reason(Throwable failure) {
        return switch (failure) {
            case AccessDeniedException denied -> denied.getFile() + " is readable only by root";
            case NoSuchFileException missing -> missing.getFile() + " is missing";
            default -> failure.getMessage() == null ? failure.toString() : failure.getMessage();
        };
    }

    /** Signals that the deadline passed before the work finished. */
    static final class DeadlineExceededException extends IOException {
        DeadlineExceededException() {
            super(NodeFacts.LATE);
        }
    }
}
