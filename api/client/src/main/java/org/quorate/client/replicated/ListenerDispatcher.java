package org.quorate.client.replicated;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;
import org.quorate.client.connection.ClientScheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls the application's listener in order, on a separate thread. The listener can therefore call back into the object
 * that notifies it, and a slow listener blocks nothing else.
 */
final class ListenerDispatcher {
    private static final Logger LOG = LoggerFactory.getLogger(ListenerDispatcher.class);

    private final Lock lock;
    private final ClientScheduler.ConditionWaiter changes;
    private final ClientScheduler.Task task;
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private volatile boolean hasWaiting;
    private volatile boolean isClosed;

    ListenerDispatcher(ClientScheduler clientScheduler, String name) {
        lock = clientScheduler.newLock();
        changes = clientScheduler.newGate();
        task = clientScheduler.newTask(name, this::run);
        task.start();
    }

    void dispatch(Runnable call) {
        lock.lock();
        try {
            waiting.add(call);
            hasWaiting = true;
        } finally {
            lock.unlock();
        }
        changes.signal();
    }

    private void run() {
        try {
            while (changes.await(() -> hasWaiting || isClosed, Long.MAX_VALUE)) {
                Runnable next = next();
                if (next == null) {
                    return; // The dispatcher is closed and its queue is drained.
                }
                try {
                    next.run();
                } catch (RuntimeException e) {
                    LOG.error("A listener threw an exception; it will still receive later events", e);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private @Nullable Runnable next() {
        lock.lock();
        try {
            Runnable next = waiting.poll();
            hasWaiting = !waiting.isEmpty();
            return next;
        } finally {
            lock.unlock();
        }
    }

    /** Stops the thread after the queued calls have run. */
    void close() {
        isClosed = true;
        changes.signal();
    }
}
