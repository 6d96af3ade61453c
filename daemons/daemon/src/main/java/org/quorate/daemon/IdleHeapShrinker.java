package org.quorate.daemon;

import java.lang.ref.WeakReference;
import org.quorate.runtime.EventLoopHook;

/**
 * Returns heap memory to the operating system after a period of full load. The JVM's collector only shrinks the heap in
 * a full collection, which it runs when the heap is full, so a node that is idle again would keep its peak size
 * forever. This class therefore requests one full collection after each period of load, when almost nothing is being
 * sent. That takes about 50 ms, a fraction of any token timeout.
 *
 * <p>It does nothing if the maximum heap is larger than a ring needs, because collecting whatever else is in the heap
 * could take too long.
 */
final class IdleHeapShrinker implements EventLoopHook {
    private static final long MEBIBYTE = 1024 * 1024;

    private static final long PERIOD_NANOS = 5_000_000_000L;

    /** An idle node allocates less than this in one period. */
    private static final long QUIET_BYTES = 8 * MEBIBYTE;

    /** A heap that has grown by less is left alone. */
    private static final long WORTH_BYTES = 24 * MEBIBYTE;

    /** The heap size that is enough for a node that has just started. */
    private static final long FIRST_BYTES = 40 * MEBIBYTE;

    static final long LARGEST_HEAP_BYTES = 256 * MEBIBYTE;

    /** The JVM's heap. */
    interface Heap {
        /** Returns the maximum size of the heap, in bytes. */
        long largest();

        /** Returns the current size of the heap, in bytes. */
        long size();

        /**
         * Returns the number of bytes allocated since the last call, or {@link Long#MAX_VALUE} if there was a
         * collection in between.
         */
        long allocated();

        void collect();
    }

    private static final class JavaHeap implements Heap {
        private final Runtime runtime = Runtime.getRuntime();
        private long usedBytes;
        /** A reference that the next collection clears, which reveals that there was one. */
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

    IdleHeapShrinker() {
        this(new JavaHeap());
    }

    IdleHeapShrinker(Heap heap) {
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
