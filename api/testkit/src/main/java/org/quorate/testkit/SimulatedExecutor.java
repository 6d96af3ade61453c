package org.quorate.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.RunnableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * An executor whose tasks may use the simulated cluster. Each task has its own thread, and its futures wait in virtual
 * time.
 */
final class SimulatedExecutor extends AbstractExecutorService {
    private final DeterministicThreadScheduler threads;
    private final String name;
    private final List<DeterministicThreadScheduler.SimulatedTask> tasks = new ArrayList<>();
    private boolean isShutdown;

    SimulatedExecutor(DeterministicThreadScheduler threads, String name) {
        this.threads = threads;
        this.name = name;
    }

    @Override
    public void execute(Runnable work) {
        threads.requireTurn();
        if (isShutdown) {
            throw new RejectedExecutionException("executor '" + name + "' has been shut down");
        }
        DeterministicThreadScheduler.SimulatedTask task = threads.newTask(name + "-" + (tasks.size() + 1), work);
        tasks.add(task);
        task.start();
    }

    private final class SimulatedFuture<T extends @Nullable Object> extends FutureTask<T> {
        SimulatedFuture(Callable<T> work) {
            super(work);
        }

        @Override
        public T get() throws InterruptedException, ExecutionException {
            boolean _ = threads.waitFor(this::isDone, Long.MAX_VALUE);
            return super.get();
        }

        @Override
        public T get(long time, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
            if (!threads.waitFor(this::isDone, unit.toNanos(time))) {
                throw new TimeoutException();
            }
            return super.get();
        }
    }

    @Override
    protected <T extends @Nullable Object> RunnableFuture<T> newTaskFor(Callable<T> work) {
        return new SimulatedFuture<>(work);
    }

    @Override
    protected <T extends @Nullable Object> RunnableFuture<T> newTaskFor(Runnable work, T result) {
        return new SimulatedFuture<>(() -> {
            work.run();
            return result;
        });
    }

    @Override
    public void shutdown() {
        isShutdown = true;
    }

    /** Shuts down without interrupting the running tasks, because there are no interrupts in virtual time. */
    @Override
    public List<Runnable> shutdownNow() {
        shutdown();
        return List.of();
    }

    @Override
    public boolean isShutdown() {
        return isShutdown;
    }

    @Override
    public boolean isTerminated() {
        return isShutdown && tasks.stream().allMatch(DeterministicThreadScheduler.SimulatedTask::isOver);
    }

    @Override
    public boolean awaitTermination(long time, TimeUnit unit) {
        return threads.waitFor(this::isTerminated, unit.toNanos(time));
    }
}
