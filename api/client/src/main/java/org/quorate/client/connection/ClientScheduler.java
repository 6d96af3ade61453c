package org.quorate.client.connection;

import java.util.concurrent.locks.Lock;
import java.util.function.BooleanSupplier;

/**
 * Provides the clock and the threads for a client's sessions. They are either real, or simulated so that only one
 * thread runs at a time. All waiting in this module goes through this interface.
 */
public interface ClientScheduler {
    /** The system clock and platform threads. */
    ClientScheduler MACHINE = new SystemClientScheduler();

    /** Returns the time of a monotonic clock, in nanoseconds. */
    long nanoTime();

    /**
     * Returns the wall-clock time in microseconds since 1970. This clock roughly agrees with those of other machines,
     * and it may jump.
     */
    long epochMicros();

    /**
     * Sleeps for the given number of nanoseconds. It returns earlier if the calling task is
     * {@linkplain Task#wake woken}. A thread whose interrupt status is set sleeps too, and keeps that status.
     */
    void pause(long nanos);

    /** Creates a task without starting it. */
    Task newTask(String name, Runnable work);

    /** Creates a reentrant lock. */
    Lock newLock();

    ConditionWaiter newGate();

    /** A thread that belongs to a session. */
    interface Task {
        void start();

        /** Returns whether the caller is running on this task. */
        boolean isCurrent();

        /** Ends the task's {@link ClientScheduler#pause} early. */
        void wake();

        /** Waits for the task to finish. */
        void join() throws InterruptedException;
    }

    /** Lets threads wait for a condition that other threads make true. */
    interface ConditionWaiter {
        /**
         * Waits until the condition holds.
         *
         * @param condition checked at the start and after each {@link #signal}; it must not block
         * @return whether the condition held within {@code nanos} nanoseconds
         */
        boolean await(BooleanSupplier condition, long nanos) throws InterruptedException;

        /** Wakes all waiting threads so that they check their conditions again. */
        void signal();
    }
}
