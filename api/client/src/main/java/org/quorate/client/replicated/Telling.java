package org.quorate.client.replicated;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;
import org.quorate.client.connection.Scheduling;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls the application's listener by a thread of its own, in order. So the listener may use what it is told about, and one that is slow holds
 * up nobody.
 */
final class Telling {
    private static final Logger LOG = LoggerFactory.getLogger(Telling.class);

    private final Lock lock;
    private final Scheduling.Gate changes;
    private final Scheduling.Task task;
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private volatile boolean hasWaiting;
    private volatile boolean isClosed;

    Telling(Scheduling scheduling, String name) {
        lock = scheduling.newLock();
        changes = scheduling.newGate();
        task = scheduling.newTask(name, this::run);
        task.start();
    }

    void tell(Runnable call) {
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
                    return; // closed, and everything told
                }
                try {
                    next.run();
                } catch (RuntimeException e) {
                    LOG.error("A listener failed; it is told what comes next all the same", e);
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

    /** What waits is told, then nothing more. */
    void close() {
        isClosed = true;
        changes.signal();
    }
}
