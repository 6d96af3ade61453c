package org.quorate.testkit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RandomSource;
import org.quorate.client.connection.ClientScheduler;
import org.quorate.simulation.SimulatedCluster;

/**
 * Schedules threads in virtual time so that exactly one runs at a time. A thread runs until it waits. The seed then
 * chooses another runnable thread, and if there is none, the cluster advances to its next event. A run therefore
 * depends only on its seed, regardless of how the real threads are scheduled.
 */
final class DeterministicThreadScheduler implements ClientScheduler {
    private static final long NEVER = Long.MAX_VALUE;
    private static final long MAX_END_MS = 5_000;

    private final SimulatedCluster cluster;
    private final RandomSource random;
    private final List<WaitingThread> waiting = new ArrayList<>();
    private final List<SimulatedTask> tasks = new ArrayList<>();
    /** The only thread that is currently running. */
    private volatile Thread running = Thread.currentThread();
    /** The reason why the simulation has ended, or {@code null} while it is running. */
    private volatile @Nullable String over;
    /** The name of a thread that was interrupted from outside. */
    private volatile @Nullable String interrupted;

    /** A waiting thread and its wakeup condition. */
    private static final class WaitingThread {
        final Thread thread;
        final BooleanSupplier condition;
        final long deadlineNanos;
        final Semaphore turn = new Semaphore(0);
        boolean held;

        WaitingThread(Thread thread, BooleanSupplier condition, long deadlineNanos) {
            this.thread = thread;
            this.condition = condition;
            this.deadlineNanos = deadlineNanos;
        }

        /** Returns whether the thread can continue, because its condition holds or its deadline has passed. */
        boolean isDue(long nowNanos) {
            held = condition.getAsBoolean();
            return held || nowNanos >= deadlineNanos;
        }
    }

    /** Describes which thread is blocked outside the simulation, and where. */
    private volatile @Nullable String stall;

    private final BlockedThreadDetector watch =
            new BlockedThreadDetector(() -> running, this::onStall, BlockedThreadDetector.LOOK);

    /** Creates the scheduler with the calling thread as the first running thread. */
    DeterministicThreadScheduler(SimulatedCluster cluster, RandomSource random) {
        this.cluster = cluster;
        this.random = random;
        watch.start();
    }

    private void onStall(String reason) {
        stall = reason;
        Thread stuck = running;
        end(reason);
        stuck.interrupt();
    }

    // ---- Waiting

    /**
     * Lets the other threads and the cluster run until the condition holds.
     *
     * @param nanos the maximum virtual time to wait
     * @return whether the condition held in time
     */
    boolean waitFor(BooleanSupplier condition, long nanos) {
        requireTurn();
        if (condition.getAsBoolean()) {
            return true;
        }
        long now = cluster.nowNanos();
        WaitingThread self = new WaitingThread(
                Thread.currentThread(), condition, nanos > NEVER - now ? NEVER : now + Math.max(0, nanos));
        waiting.add(self);
        WaitingThread next = next();
        if (next != self) {
            handTo(next);
            awaitTurn(self);
            requireGoingOn();
        }
        return self.held;
    }

    /**
     * Blocks until this thread is scheduled. An interrupt, such as one from a test timeout, is left to the running
     * thread, which ends the simulation.
     */
    private void awaitTurn(WaitingThread self) {
        while (true) {
            try {
                self.turn.acquire();
                return;
            } catch (InterruptedException e) {
                interrupted = Thread.currentThread().getName();
            }
        }
    }

    /** Checks that the calling thread is the running one. */
    void requireTurn() {
        requireGoingOn();
        if (Thread.currentThread() != running) {
            throw new IllegalStateException("thread '" + Thread.currentThread().getName()
                    + "' does not belong to this simulated cluster, which runs one thread at a time; start it"
                    + " with TestCluster.start, or give the application TestCluster.executor");
        }
    }

    private void requireGoingOn() {
        String reason = over;
        if (reason != null) {
            throw new SimulationOverException(reason);
        }
    }

    /** Chooses the next thread to run, and advances the cluster until there is one. */
    private WaitingThread next() {
        try {
            return nextDue();
        } catch (SimulationOverException e) {
            throw e;
        } catch (RuntimeException | Error e) {
            end("the simulation failed: " + e);
            throw e;
        }
    }

    private WaitingThread nextDue() {
        while (true) {
            endIfInterrupted();
            List<WaitingThread> due = due();
            if (!due.isEmpty()) {
                WaitingThread chosen = due.get(due.size() == 1 ? 0 : Math.floorMod(random.nextLong(), due.size()));
                waiting.remove(chosen);
                return chosen;
            }
            long deadline = NEVER;
            for (WaitingThread one : waiting) {
                deadline = Math.min(deadline, one.deadlineNanos);
            }
            if (!cluster.runToNext(() -> interrupted != null || !due().isEmpty(), deadline)) {
                end("deadlock: every thread waits forever, and no node is running");
                requireGoingOn();
            }
        }
    }

    private void endIfInterrupted() {
        if (Thread.interrupted()) {
            interrupted = Thread.currentThread().getName();
        }
        String who = interrupted;
        if (who != null) {
            end("thread '" + who + "' was interrupted at "
                    + Duration.ofNanos(cluster.nowNanos()) + " of virtual time; waiting threads: "
                    + waiting.stream().map(one -> one.thread.getName()).toList());
            requireGoingOn();
        }
    }

    private List<WaitingThread> due() {
        long now = cluster.nowNanos();
        return waiting.stream().filter(one -> one.isDue(now)).toList();
    }

    private void handTo(WaitingThread next) {
        running = next.thread;
        next.turn.release();
    }

    /** Ends the simulation. All current and future waits throw an exception. */
    private void end(String reason) {
        over = reason;
        List<WaitingThread> all = List.copyOf(waiting);
        waiting.clear();
        all.forEach(one -> one.turn.release());
    }

    /** Ends all threads and waits for them. Returns the failures of the application's threads. */
    List<Throwable> close() {
        watch.close();
        end("the simulated cluster has been closed");
        List<Throwable> failures = new ArrayList<>();
        String reason = stall;
        if (reason != null) {
            failures.add(new IllegalStateException(reason));
        }
        for (SimulatedTask task : List.copyOf(tasks)) {
            task.awaitEnd();
            Throwable failure = task.failure;
            if (failure != null) {
                failures.add(failure);
            } else if (task.thread.isAlive()) {
                failures.add(new IllegalStateException("thread '" + task.thread.getName()
                        + "' is still running after the simulated cluster was closed; it is at "
                        + List.of(task.thread.getStackTrace()).stream().limit(5).toList()));
            }
        }
        return failures;
    }

    // ---- The scheduler interface that sessions use

    @Override
    public long nanoTime() {
        return cluster.nowNanos();
    }

    @Override
    public long epochMicros() {
        return TimeUnit.NANOSECONDS.toMicros(nanoTime());
    }

    @Override
    public void pause(long nanos) {
        SimulatedTask current = current();
        if (current == null) {
            boolean _ = waitFor(() -> false, nanos);
        } else {
            boolean _ = waitFor(() -> current.isWoken, nanos);
            current.isWoken = false;
        }
    }

    private @Nullable SimulatedTask current() {
        for (SimulatedTask task : tasks) {
            if (task.isCurrent()) {
                return task;
            }
        }
        return null;
    }

    @Override
    public SimulatedTask newTask(String name, Runnable work) {
        return new SimulatedTask(name, work);
    }

    @Override
    public Lock newLock() {
        return new SimulatedLock();
    }

    @Override
    public ConditionWaiter newGate() {
        return new ConditionWaiter() {
            @Override
            public boolean await(BooleanSupplier condition, long nanos) {
                return waitFor(condition, nanos);
            }

            @Override
            public void signal() {
                // The conditions are checked whenever a thread waits.
            }
        };
    }

    final class SimulatedTask implements Task {
        private final Thread thread;
        private final WaitingThread beginning;
        private boolean isStarted;
        private volatile boolean isOver;
        private volatile @Nullable Throwable failure;
        private boolean isWoken;

        private SimulatedTask(String name, Runnable work) {
            thread = Thread.ofPlatform().daemon().name(name).unstarted(() -> run(work));
            beginning = new WaitingThread(thread, () -> true, NEVER);
        }

        private void run(Runnable work) {
            beginning.turn.acquireUninterruptibly();
            try {
                if (over == null) {
                    work.run();
                }
            } catch (SimulationOverException e) {
                // This is how every waiting thread ends.
            } catch (RuntimeException | Error e) {
                failure = e;
            } finally {
                isOver = true;
                if (over == null) {
                    passOn();
                }
            }
        }

        private void passOn() {
            try {
                handTo(next());
            } catch (SimulationOverException e) {
                // All threads have already been notified.
            } catch (RuntimeException | Error e) {
                failure = e;
            }
        }

        @Override
        public void start() {
            requireTurn();
            isStarted = true;
            tasks.add(this);
            waiting.add(beginning);
            thread.start();
        }

        @Override
        public boolean isCurrent() {
            return Thread.currentThread() == thread;
        }

        @Override
        public void wake() {
            isWoken = true;
        }

        @Override
        public void join() {
            boolean _ = waitFor(() -> isOver || !isStarted, NEVER);
        }

        /** Returns whether the task has finished. {@link #failure} returns what it threw, if anything. */
        boolean isOver() {
            return isOver;
        }

        @Nullable
        Throwable failure() {
            return failure;
        }

        private void awaitEnd() {
            try {
                thread.join(MAX_END_MS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private final class SimulatedLock implements Lock {
        private @Nullable Thread owner;
        private int holds;

        @Override
        public void lock() {
            if (owner != Thread.currentThread()) {
                boolean _ = waitFor(() -> owner == null, NEVER);
                owner = Thread.currentThread();
            }
            holds++;
        }

        @Override
        public void unlock() {
            if (owner != Thread.currentThread()) {
                throw new IllegalMonitorStateException("the current thread does not hold the lock");
            }
            if (--holds == 0) {
                owner = null;
            }
        }

        @Override
        public boolean tryLock() {
            boolean free = owner == null || owner == Thread.currentThread();
            if (free) {
                lock();
            }
            return free;
        }

        @Override
        public boolean tryLock(long time, TimeUnit unit) {
            boolean free = owner == Thread.currentThread() || waitFor(() -> owner == null, unit.toNanos(time));
            if (free) {
                lock();
            }
            return free;
        }

        @Override
        public void lockInterruptibly() {
            lock();
        }

        @Override
        public Condition newCondition() {
            throw new UnsupportedOperationException("simulated locks have no conditions; use newGate()");
        }
    }
}
