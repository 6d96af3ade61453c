package org.quorate.system;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Runs a task of a test concurrently on its own thread. The common pool has too few threads on a small machine. */
final class BackgroundTasks {
    private static final Executor THREADS = task -> Thread.ofPlatform().daemon().start(task);

    private BackgroundTasks() {}

    static <T> CompletableFuture<T> get(Supplier<T> task) {
        return CompletableFuture.supplyAsync(task, THREADS);
    }

    static CompletableFuture<Void> run(Runnable task) {
        return CompletableFuture.runAsync(task, THREADS);
    }
}
