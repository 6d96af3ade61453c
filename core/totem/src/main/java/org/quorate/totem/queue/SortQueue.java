package org.quorate.totem.queue;

import org.jspecify.annotations.Nullable;

/**
 * Holds a window of one ring's messages by sequence number, starting at the first one that has not been released (spec
 * 20 §3.7). A slot holds a message, or counts the token visits at which it was missing.
 */
public final class SortQueue {
    /**
     * The size of the window. It is a power of two, so that the mapping from numbers to slots survives the wraparound.
     */
    public static final int WINDOW = 16384;

    private static final int MASK = WINDOW - 1;

    private final MessageBufferPool pool;
    private final @Nullable MessageBuffer[] slots = new MessageBuffer[WINDOW];
    private final int[] misses = new int[WINDOW];
    private int head;

    public SortQueue(MessageBufferPool pool) {
        this.pool = pool;
    }

    /** Returns the first number that has not been released. */
    public int head() {
        return head;
    }

    public boolean isInRange(int seq) {
        return Integer.compareUnsigned(seq - head, WINDOW) < 0;
    }

    /** Returns the message with this number, or null if it is missing or out of range. */
    public @Nullable MessageBuffer get(int seq) {
        return isInRange(seq) ? slots[seq & MASK] : null;
    }

    /** Returns whether the number is in range and its message is present. */
    public boolean contains(int seq) {
        return get(seq) != null;
    }

    /** Stores a message and takes ownership of it. The number must be in range and its slot empty. */
    public void put(int seq, MessageBuffer message) {
        if (!isInRange(seq) || slots[seq & MASK] != null) {
            throw new IllegalStateException("message " + Integer.toHexString(seq) + " does not fit in the window at "
                    + Integer.toHexString(head));
        }
        slots[seq & MASK] = message;
        misses[seq & MASK] = 0;
    }

    /** Counts one more visit at which a message was missing, and returns the count. The number must be in range. */
    public int countMiss(int seq) {
        return ++misses[seq & MASK];
    }

    /**
     * Frees all messages up to and including this number, if it is in range. {@link #head()} is then the next number.
     */
    public void release(int seq) {
        if (!isInRange(seq)) {
            return;
        }
        while (head != seq + 1) {
            freeHead();
        }
    }

    /** Empties the queue for a new ring, whose first message has the number after {@code origin}. */
    public void clear(int origin) {
        for (int i = 0; i < WINDOW; i++) {
            freeHead();
        }
        head = origin;
    }

    private void freeHead() {
        int slot = head & MASK;
        MessageBuffer message = slots[slot];
        if (message != null) {
            slots[slot] = null;
            pool.release(message);
        }
        misses[slot] = 0;
        head++;
    }
}
