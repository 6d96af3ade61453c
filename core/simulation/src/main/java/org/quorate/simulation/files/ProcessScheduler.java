package org.quorate.simulation.files;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RandomSource;
import org.quorate.clusterfs.replication.DeliveredMessage;

/** Decides when the actions of one simulated pmxcfs process run: after their latency, and never while it is paused. */
final class ProcessScheduler {
    static final long MILLI = 1_000_000L;
    static final long SECOND = 1_000 * MILLI;

    /** The delay before a request that the engine did not accept is repeated. */
    static final long RETRY_NANOS = 5 * MILLI;

    private static final int LONGEST_STALL_MILLIS = 1_500;

    private final FileSystemSimulation all;
    private final RandomSource random;
    private final Runnable afterEachAction;
    private final ArrayDeque<Runnable> whilePaused = new ArrayDeque<>();

    private boolean isStopped;
    /** The number of disk requests for which the owner thread waits. */
    private int blockingRequests;

    private long stalledUntilNanos;
    private boolean isOver;
    private int unread;

    ProcessScheduler(FileSystemSimulation all, RandomSource random, Runnable afterEachAction) {
        this.all = all;
        this.random = random;
        this.afterEachAction = afterEachAction;
    }

    boolean isPaused() {
        return isStopped || blockingRequests > 0;
    }

    /** Returns whether the process is paused, or the thread of one of its connections stalls. */
    boolean isHeldUp() {
        return isPaused() || all.nowNanos() < stalledUntilNanos;
    }

    /** Returns whether an event waits in the queue of any connection. */
    boolean hasUnreadEvents() {
        return unread > 0;
    }

    ConnectionQueue newQueue() {
        return new ConnectionQueue();
    }

    void end() {
        isOver = true;
    }

    void pause() {
        isStopped = true;
    }

    void resume() {
        isStopped = false;
    }

    void block() {
        blockingRequests++;
    }

    void unblock() {
        blockingRequests--;
    }

    /** Runs the actions that fell due during a pause, until one of them blocks the process again. */
    void catchUp() {
        while (!whilePaused.isEmpty() && !isPaused()) {
            run(whilePaused.remove());
        }
    }

    /**
     * Runs an action in this process after a delay in ns. If the process is paused then, the action runs when it is
     * resumed.
     */
    void later(long nanos, Runnable action) {
        all.schedule(nanos, () -> whenRunning(action));
    }

    void whenRunning(Runnable action) {
        if (isPaused()) {
            whilePaused.add(action);
        } else {
            run(action);
        }
    }

    private void run(Runnable action) {
        if (!isOver) {
            action.run();
            afterEachAction.run();
        }
    }

    long latency() {
        return (50 + random.nextInt(random.nextInt(20) == 0 ? 30_000 : 500)) * 1_000L;
    }

    /** A connection to the engine. Its events are handled in order. */
    final class ConnectionQueue {
        private long lastNanos;

        /** The messages at the end of this connection's queue, if they have not been read yet. */
        private @Nullable List<DeliveredMessage> batch;

        /** Queues a message. It is usually read in one batch with those that are still waiting. */
        void addMessage(DeliveredMessage message, Consumer<List<DeliveredMessage>> reader) {
            if (batch == null || batch.isEmpty() || random.nextInt(4) == 0) {
                List<DeliveredMessage> next = new ArrayList<>();
                add(() -> {
                    List<DeliveredMessage> read = List.copyOf(next);
                    next.clear();
                    reader.accept(read);
                });
                batch = next;
            }
            batch.add(message);
        }

        /** Makes the following events wait for those that another connection has queued so far. */
        void continueAfter(ConnectionQueue other) {
            lastNanos = Math.max(lastNanos, other.lastNanos + 1);
            batch = null;
        }

        void add(Runnable action) {
            add(action, 0);
        }

        /**
         * Queues an event whose order relative to another connection matters. The thread of this connection may stall
         * before it.
         */
        void addStalling(Runnable action) {
            add(action, random.nextInt(3) == 0 ? random.nextInt(LONGEST_STALL_MILLIS) * MILLI : 0);
        }

        private void add(Runnable action, long stallNanos) {
            long at = Math.max(all.nowNanos() + latency() + stallNanos, lastNanos);
            lastNanos = at;
            if (stallNanos > 0) {
                stalledUntilNanos = Math.max(stalledUntilNanos, at);
                all.progress().disturbedUntil(at);
            }
            batch = null;
            unread++;
            later(at - all.nowNanos(), () -> {
                unread--;
                action.run();
            });
        }
    }
}
