package org.quorate.totem.queue;

import java.util.Arrays;

/**
 * Allocates message buffers on demand and keeps them for reuse. The queues have room for 16384 messages of 64 KiB,
 * which is too much to preallocate, while a healthy ring holds a few dozen. There are several size classes, so that a
 * small message does not occupy a large buffer. The number of idle buffers is bounded, and the rest are left to the
 * garbage collector.
 */
public final class MessageBufferPool {
    private static final int[] CAPACITIES = {256, 1024, 4096, 16384, 69632};
    private static final int IDLE_BYTES_A_CAPACITY = 4 << 20;

    /** The size of the largest buffer, in bytes. */
    public static final int MAX_CAPACITY = CAPACITIES[CAPACITIES.length - 1];

    private final FreeList[] shelves = new FreeList[CAPACITIES.length];

    public MessageBufferPool() {
        for (int i = 0; i < CAPACITIES.length; i++) {
            shelves[i] = new FreeList(CAPACITIES[i], IDLE_BYTES_A_CAPACITY / CAPACITIES[i]);
        }
    }

    /**
     * Returns a buffer of at least {@code capacity} bytes, which must not exceed {@link #MAX_CAPACITY}. Its offset and
     * length are 0.
     */
    public MessageBuffer acquire(int capacity) {
        return shelves[shelfOf(capacity)].take();
    }

    /** Returns a buffer with a copy of these bytes. */
    public MessageBuffer copyOf(byte[] source, int offset, int length) {
        MessageBuffer buffer = acquire(length);
        System.arraycopy(source, offset, buffer.bytes, 0, length);
        buffer.length = length;
        return buffer;
    }

    /** Returns a buffer to the pool. The caller must not use it afterwards. */
    public void release(MessageBuffer buffer) {
        shelves[shelfOf(buffer.bytes.length)].put(buffer);
    }

    /** Drops the buffers that have not been needed since the last call. */
    public void trim() {
        for (FreeList freeList : shelves) {
            freeList.trim();
        }
    }

    private static int shelfOf(int capacity) {
        int i = 0;
        while (CAPACITIES[i] < capacity) {
            i++;
        }
        return i;
    }

    /** The idle buffers of one size class. */
    private static final class FreeList {
        private final int capacity;
        private final int bound;
        private MessageBuffer[] idle = new MessageBuffer[16];
        private int count;
        /** The number of buffers that have been idle ever since the last trim. */
        private int unneeded;

        FreeList(int capacity, int bound) {
            this.capacity = capacity;
            this.bound = bound;
        }

        MessageBuffer take() {
            if (count == 0) {
                return new MessageBuffer(capacity);
            }
            MessageBuffer buffer = idle[--count];
            unneeded = Math.min(unneeded, count);
            buffer.offset = 0;
            buffer.length = 0;
            return buffer;
        }

        void put(MessageBuffer buffer) {
            if (count == bound) {
                return;
            }
            if (count == idle.length) {
                idle = Arrays.copyOf(idle, Math.min(bound, 2 * count));
            }
            idle[count++] = buffer;
        }

        void trim() {
            int kept = count - unneeded;
            Arrays.fill(
                    idle, kept, idle.length, null); // This also clears the stale references to buffers that are in use.
            count = kept;
            unneeded = kept;
        }
    }
}
