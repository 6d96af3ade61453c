package org.quorate.client.replicated;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;
import org.quorate.client.ClusterException;
import org.quorate.client.ClusterTimeoutException;
import org.quorate.client.ClusterUnavailableException;
import org.quorate.client.Group;
import org.quorate.client.RequestRefusedException;
import org.quorate.client.connection.ClientScheduler;

/** Sends frames on a separate thread, because the group's listener must not block while flow control is active. */
final class ReplicaSendQueue {
    private static final long RETRY_NANOS = 10_000_000;

    private final ClientScheduler clientScheduler;
    private final Lock lock;
    private final ClientScheduler.ConditionWaiter changes;
    private final ClientScheduler.Task task;
    private final Deque<ReplicaMessage> waiting = new ArrayDeque<>();

    private volatile boolean hasWaiting;
    private volatile boolean isClosed;
    private volatile @Nullable Group group;
    /** Counts the calls of {@link #clear}. */
    private final AtomicLong clearings = new AtomicLong();

    ReplicaSendQueue(ClientScheduler clientScheduler, String name) {
        this.clientScheduler = clientScheduler;
        this.lock = clientScheduler.newLock();
        this.changes = clientScheduler.newGate();
        this.task = clientScheduler.newTask(name + "-sending", this::run);
    }

    /** Starts sending, beginning with the frames that are already queued. */
    void start(Group to) {
        group = to;
        task.start();
    }

    void add(ReplicaMessage replicaMessage) {
        lock.lock();
        try {
            // The latest acknowledgment supersedes the previous one.
            if (replicaMessage instanceof ReplicaMessage.Applied
                    && waiting.peekLast() instanceof ReplicaMessage.Applied) {
                waiting.removeLast();
            }
            waiting.add(replicaMessage);
            hasWaiting = true;
        } finally {
            lock.unlock();
        }
        changes.signal();
    }

    /** Discards the frames that have not been sent. */
    void clear() {
        lock.lock();
        try {
            waiting.clear();
            hasWaiting = false;
            clearings.incrementAndGet();
        } finally {
            lock.unlock();
        }
    }

    private @Nullable ReplicaMessage next() {
        lock.lock();
        try {
            ReplicaMessage next = waiting.poll();
            hasWaiting = !waiting.isEmpty();
            return next;
        } finally {
            lock.unlock();
        }
    }

    private void run() {
        try {
            while (changes.await(() -> hasWaiting || isClosed, Long.MAX_VALUE) && !isClosed) {
                long before = clearings.get();
                ReplicaMessage next = next();
                Group to = group;
                if (next != null && to != null) {
                    send(to, next.encode(), before);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void send(Group to, byte[] message, long before) {
        while (!isClosed && clearings.get() == before) {
            try {
                to.send(message);
                return;
            } catch (ClusterTimeoutException | RequestRefusedException e) {
                // A new ring is forming. The send is retried unless the ring change clears the outbox.
                clientScheduler.pause(RETRY_NANOS);
            } catch (ClusterUnavailableException e) {
                return; // The next membership starts with a new round.
            } catch (ClusterException e) {
                return; // The membership has ended, and its listener has the reason.
            }
        }
    }

    void close() {
        isClosed = true;
        changes.signal();
        task.wake();
    }
}
