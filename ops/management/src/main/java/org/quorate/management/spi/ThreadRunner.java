package org.quorate.management.spi;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/** The threads of the process that runs an operation. */
public interface ThreadRunner {
    long processId();

    /** Runs work in the background. */
    void start(String name, Runnable work);

    /** Runs the tasks concurrently. Returns the result of the first that succeeds, or nothing if none does in time. */
    <T> Optional<T> firstResult(List<Callable<T>> tasks, int seconds);

    /** Clears a pending Ctrl-C, which would otherwise also abort the rollback that follows it. */
    void clearInterrupt();
}
