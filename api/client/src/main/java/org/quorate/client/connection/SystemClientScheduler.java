package org.quorate.client.connection;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/** Implements {@link ClientScheduler} with the system clock and platform threads. */
final class SystemClientScheduler implements ClientScheduler {
    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public long epochMicros() {
        return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
    }

    @Override
    public void pause(long nanos) {
        // An interrupted thread would not park at all, which would turn each retry loop into a busy loop.
        boolean isInterrupted = Thread.interrupted();
        if (isInterrupted) {
            LockSupport.parkNanos(1); // This uses up the permit that an interrupt leaves.
        }
        LockSupport.parkNanos(nanos);
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public Task newTask(String name, Runnable work) {
        return new ThreadTask(Thread.ofPlatform().daemon().name(name).unstarted(work));
    }

    @Override
    public Lock newLock() {
        return new ReentrantLock();
    }

    @Override
    public ConditionWaiter newGate() {
        return new LockConditionWaiter();
    }

    private record ThreadTask(Thread thread) implements Task {
        @Override
        public void start() {
            thread.start();
        }

        @Override
        public boolean isCurrent() {
            return Thread.currentThread() == thread;
        }

        @Override
        public void wake() {
            LockSupport.unpark(thread);
        }

        @Override
        public void join() throws InterruptedException {
            thread.join();
        }
    }

    private static final class LockConditionWaiter implements ConditionWaiter {
        private final ReentrantLock lock = new ReentrantLock();
        private final Condition changed = lock.newCondition();

        @Override
        public boolean await(BooleanSupplier condition, long nanos) throws InterruptedException {
            long left = nanos;
            lock.lock();
            try {
                while (!condition.getAsBoolean()) {
                    if (left <= 0) {
                        return false;
                    }
                    left = changed.awaitNanos(left);
                }
                return true;
            } finally {
                lock.unlock();
            }
        }

        @Override
        public void signal() {
            lock.lock();
            try {
                changed.signalAll();
            } finally {
                lock.unlock();
            }
        }
    }
}
