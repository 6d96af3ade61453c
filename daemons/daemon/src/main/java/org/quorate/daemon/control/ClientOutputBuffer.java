package org.quorate.daemon.control;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.quorate.ipc.libqb.ClientLagObserver;

/**
 * The output buffer of one client. The node's thread and the session fill it without ever blocking, and the session's
 * writer drains it in large chunks. It is bounded: a client that reads too slowly is cut off, because skipping an event
 * would break the order on which it relies.
 */
final class ClientOutputBuffer {
    /**
     * The size of the chunks that the writer takes. Larger writes would only enlarge the copy that the channel makes of
     * them.
     */
    private static final int CHUNK_BYTES = 1 << 16;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final ClientBacklogBudget shared;
    private final Runnable onOverflow;
    private int limit;

    /** The queued chunks. All are full except the last, which has {@link #lastFilled} bytes. */
    private final ArrayDeque<byte[]> chunks = new ArrayDeque<>();

    private int lastFilled;
    private byte @Nullable [] taken;
    private byte @Nullable [] spare;
    private int waiting;
    /** The time at which the client last read data, or at which the outbox last became non-empty. */
    private long readNanos;

    private boolean ended;

    /**
     * Creates an empty outbox.
     *
     * @param limit the maximum backlog of this outbox, in bytes
     * @param shared the budget for all outboxes together
     * @param onOverflow is called once when a limit is exceeded, on a separate thread because the writer may be stuck
     */
    ClientOutputBuffer(int limit, ClientBacklogBudget shared, Runnable onOverflow) {
        this.limit = limit;
        this.shared = shared;
        this.onOverflow = onOverflow;
    }

    /** Raises the maximum backlog. */
    void raiseLimit(int newLimit) {
        lock.lock();
        try {
            limit = newLimit;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Appends two pieces atomically. If they do not fit, the outbox ends, but earlier data can still be taken.
     *
     * @return {@code false} if the outbox has ended or a limit is exceeded
     */
    boolean put(byte[] head, int headLength, byte[] tail, int tailOffset, int tailLength) {
        lock.lock();
        try {
            if (ended) {
                return false;
            }
            int more = headLength + tailLength;
            if (waiting > limit - more || !shared.reserve(more)) {
                ended = true;
                changed.signalAll();
                Thread.ofVirtual().name("control-overflow").start(onOverflow);
                return false;
            }
            append(head, 0, headLength);
            append(tail, tailOffset, tailLength);
            if (waiting == 0) {
                readNanos = System.nanoTime();
                changed.signalAll();
            }
            waiting += more;
            return true;
        } finally {
            lock.unlock();
        }
    }

    boolean put(byte[] bytes) {
        return put(bytes, bytes.length, bytes, 0, 0);
    }

    private void append(byte[] bytes, int offset, int length) {
        int from = offset;
        int left = length;
        while (left > 0) {
            if (chunks.isEmpty() || lastFilled == CHUNK_BYTES) {
                byte[] kept = spare;
                chunks.addLast(kept == null ? new byte[CHUNK_BYTES] : kept);
                spare = null;
                lastFilled = 0;
            }
            int part = Math.min(left, CHUNK_BYTES - lastFilled);
            System.arraycopy(bytes, from, chunks.getLast(), lastFilled, part);
            lastFilled += part;
            from += part;
            left -= part;
        }
    }

    /**
     * Waits for data and returns the next chunk, which is valid until the next call. Returns {@code null} once the
     * outbox has ended and is empty.
     */
    @Nullable
    ByteBuffer take() throws InterruptedException {
        lock.lock();
        try {
            spare = taken == null ? spare : taken;
            taken = null;
            while (waiting == 0) {
                if (ended) {
                    return null;
                }
                changed.await();
            }
            byte[] chunk = chunks.removeFirst();
            int bytes = chunks.isEmpty() ? lastFilled : CHUNK_BYTES;
            taken = chunk;
            waiting -= bytes;
            readNanos = System.nanoTime();
            shared.release(bytes);
            return ByteBuffer.wrap(chunk, 0, bytes);
        } finally {
            lock.unlock();
        }
    }

    /** Reports the backlog, if there is one. */
    void reportLag(ClientLagObserver observer) {
        int bytes;
        long silentNanos;
        lock.lock();
        try {
            bytes = waiting;
            silentNanos = System.nanoTime() - readNanos;
        } finally {
            lock.unlock();
        }
        if (bytes > 0) {
            observer.onLag(bytes, silentNanos);
        }
    }

    /** Returns whether the outbox no longer accepts data. */
    boolean isEnded() {
        lock.lock();
        try {
            return ended;
        } finally {
            lock.unlock();
        }
    }

    /** Stops accepting data. Queued data can still be taken. */
    void end() {
        lock.lock();
        try {
            ended = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Ends the outbox and discards the queued data, because the client has disconnected. */
    void discard() {
        lock.lock();
        try {
            ended = true;
            shared.release(waiting);
            waiting = 0;
            chunks.clear();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
