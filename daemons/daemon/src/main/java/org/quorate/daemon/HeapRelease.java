package org.quorate.daemon;

import java.lang.ref.WeakReference;
import org.quorate.runtime.LoopPart;

/**
 * Gives back the memory that full load left in the heap. The virtual machine's collector makes the heap smaller only when it goes
 * through all of it, which it does when the heap is full: a node that is quiet again would keep its largest size for ever. So it is
 * asked to, once after each load, when next to nothing is sent: that takes some 50 ms, a fraction of any token timeout.
 *
 * <p>Not where the heap may be larger than a ring needs: whatever else lives in it could take too long to go through.
 */
final class HeapRelease implements LoopPart {
    private static final long MEBIBYTE = 1024 * 1024;

    private static final long PERIOD_NANOS = 5_000_000_000L;

    /** A node that is quiet uses less in a period. */
    private static final long QUIET_BYTES = 8 * MEBIBYTE;

    /** A heap that has grown by less is left alone. */
    private static final long WORTH_BYTES = 24 * MEBIBYTE;

    /** Enough for a node that has only just started. */
    private static final long FIRST_BYTES = 40 * MEBIBYTE;

    static final long LARGEST_HEAP_BYTES = 256 * MEBIBYTE;

    /** The virtual machine's. */
    interface Heap {
        /** Bytes it may take at most. */
        long largest();

        /** Bytes it occupies. */
        long size();

        /** Bytes that were allocated since the last call; more than anything if there was a collection in between. */
        long allocated();

        void collect();
    }

    private static final class JavaHeap implements Heap {
        private final Runtime runtime = Runtime.getRuntime();
        private long usedBytes;
        /** Of an object that the next collection takes. */
        private WeakReference<Object> mark = new WeakReference<>(null);

        @Override
        public long largest() {
            return runtime.maxMemory();
        }

        @Override
        public long size() {
            return runtime.totalMemory();
        }

        @Override
        public long allocated() {
            long before = usedBytes;
            boolean isCollected = mark.get() == null;
            usedBytes = runtime.totalMemory() - runtime.freeMemory();
            mark = new WeakReference<>(new Object());
            return isCollected ? Long.MAX_VALUE : usedBytes - before;
        }

        @Override
        public void collect() {
            System.gc();
        }
    }

    private final Heap heap;
    private long keptBytes = FIRST_BYTES;
    private long nextNanos;

    HeapRelease() {
        this(new JavaHeap());
    }

    HeapRelease(Heap heap) {
        this.heap = heap;
    }

    @Override
    public void afterInputs(long nowNanos) {
        if (nowNanos < nextNanos) {
            return;
        }
        if (heap.largest() > LARGEST_HEAP_BYTES) {
            nextNanos = Long.MAX_VALUE;
            return;
        }
        nextNanos = nowNanos + PERIOD_NANOS;
        if (heap.allocated() < QUIET_BYTES && heap.size() - keptBytes > WORTH_BYTES) {
            heap.collect();
            keptBytes = Math.max(heap.size(), FIRST_BYTES);
        }
    }

    @Override
    public long nextDeadlineNanos() {
        return nextNanos;
    }
}
