package org.quorate.management.linux;

import java.io.InterruptedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.quorate.management.spi.ThreadRunner;

/** The threads of this process. */
final class LinuxThreads implements ThreadRunner {
    /**
     * The maximum number of concurrent tasks. It is enough for 32 nodes with two links, so nodes that are down do not
     * delay the others.
     */
    private static final int MOST_AT_ONCE = 64;

    @Override
    public long processId() {
        return ProcessHandle.current().pid();
    }

    @Override
    public void start(String name, Runnable work) {
        Thread.ofPlatform().name(name).start(work);
    }

    @Override
    public <T> Optional<T> firstResult(List<Callable<T>> tasks, int seconds) {
        ExecutorService pool = Executors.newFixedThreadPool(
                MOST_AT_ONCE, Thread.ofPlatform().daemon().factory());
        try {
            return tasks.isEmpty() ? Optional.empty() : Optional.of(pool.invokeAny(tasks, seconds, TimeUnit.SECONDS));
        } catch (ExecutionException | TimeoutException noneSucceeded) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } finally {
            pool.shutdownNow();
        }
    }

    @Override
    public void clearInterrupt() {
        boolean _ = Thread.interrupted();
    }

    /** Restores the flag that an {@link InterruptedException} has cleared, and returns the exception to throw instead. */
    static InterruptedIOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("interrupted");
    }
}
