package org.quorate.client.service;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Lock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.client.Quorum;
import org.quorate.client.Subscription;
import org.quorate.client.connection.ClientScheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls the application's quorum listeners in order, on a thread of its own. If the thread that reads quorum events called them, a
 * listener that blocks would hide a loss of quorum from every lock, election and query of the same connection.
 */
final class QuorumListenerDispatcher {
    private static final Logger LOG = LoggerFactory.getLogger(QuorumListenerDispatcher.class);

    /**
     * The maximum number of queued events, beyond which the oldest is dropped. Each event is a complete state, so the
     * last one is enough.
     */
    private static final int MAX_WAITING = 1024;

    private record Event(long number, Quorum quorum) {}

    /**
     * A registered listener.
     *
     * @param after the number of the last event before the listener was added
     * @param first the state that it was called with then, which may not have been published yet
     */
    private record Listener(long after, @Nullable Quorum first, Consumer<Quorum> consumer) {
        @SuppressWarnings("ReferenceEquality") // A different object is a different event, even if it is equal.
        boolean isNews(Event event) {
            return after < event.number && event.quorum != first;
        }
    }

    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private final Supplier<@Nullable Quorum> latest;
    private final ClientScheduler.Task task;
    private final ClientScheduler.ConditionWaiter changes;

    /** The lock that is held while a listener runs. */
    private final Lock calling;

    /** Guards the three fields below. It is never held while a listener runs. */
    private final Lock state;

    private final Deque<Event> waiting = new ArrayDeque<>();
    private long events;
    private boolean isStarted;

    private volatile boolean hasWaiting;
    private volatile boolean isClosed;

    /**
     * Creates the dispatcher.
     *
     * @param latest supplies the state that was published last or is about to be, or {@code null} if none is known
     */
    QuorumListenerDispatcher(ClientScheduler clientScheduler, Supplier<@Nullable Quorum> latest) {
        this.latest = latest;
        task = clientScheduler.newTask("quorate-quorum-listener", this::run);
        changes = clientScheduler.newGate();
        calling = clientScheduler.newLock();
        state = clientScheduler.newLock();
    }

    /** Queues an event without waiting for the listeners. */
    void publish(Quorum now) {
        state.lock();
        try {
            if (isStarted) {
                if (waiting.size() == MAX_WAITING) {
                    waiting.remove();
                }
                waiting.add(new Event(++events, now));
                hasWaiting = true;
            }
        } finally {
            state.unlock();
        }
        changes.signal();
    }

    /**
     * Adds a listener and calls it with the latest state, if there is one, on the caller's thread. An exception from
     * that call propagates to the caller.
     */
    Subscription add(Consumer<Quorum> consumer) {
        calling.lock();
        try {
            Quorum first;
            Listener listener;
            state.lock();
            try {
                if (!isStarted && !isClosed) {
                    isStarted = true;
                    task.start();
                }
                first = latest.get();
                listener = new Listener(events, first, consumer);
            } finally {
                state.unlock();
            }
            if (first != null) {
                consumer.accept(first);
            }
            listeners.add(listener);
            return () -> listeners.remove(listener);
        } finally {
            calling.unlock();
        }
    }

    private void run() {
        try {
            while (changes.await(() -> hasWaiting || isClosed, Long.MAX_VALUE) && !isClosed) {
                call(next());
            }
        } catch (InterruptedException e) {
            LOG.error("The thread that calls quorum listeners was interrupted; they are not called any more", e);
            Thread.currentThread().interrupt();
        }
    }

    private Event next() {
        state.lock();
        try {
            Event next = waiting.remove();
            hasWaiting = !waiting.isEmpty();
            return next;
        } finally {
            state.unlock();
        }
    }

    private void call(Event event) {
        calling.lock();
        try {
            for (Listener listener : listeners) {
                if (listener.isNews(event)) {
                    call(listener, event.quorum);
                }
            }
        } finally {
            calling.unlock();
        }
    }

    /** Calls one listener. An exception is logged and does not prevent later calls to any listener. */
    private static void call(Listener listener, Quorum now) {
        try {
            listener.consumer.accept(now);
        } catch (RuntimeException | Error e) {
            LOG.error(
                    "A quorum listener threw an exception for {}; it will be called again at the next change", now, e);
        }
    }

    /** Stops the thread and waits until no listener is running, unless a listener calls this method. */
    void close() {
        boolean hasThread;
        state.lock();
        try {
            isClosed = true;
            hasThread = isStarted;
        } finally {
            state.unlock();
        }
        changes.signal();
        if (hasThread && !task.isCurrent()) {
            try {
                task.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
