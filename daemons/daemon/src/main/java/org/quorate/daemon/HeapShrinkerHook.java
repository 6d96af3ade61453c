package org.quorate.daemon;

import org.quorate.host.HeapShrinker;
import org.quorate.runtime.EventLoopHook;

/**
 * Bounds the daemon's heap under load, and returns the memory afterwards. The hook needs no deadline, because the loop runs several times in each token timeout.
 */
final class HeapShrinkerHook implements EventLoopHook {
    private static final long PERIOD_NANOS = 2_000_000_000L;

    /** Reading the heap's size is a native call, which the loop should not make for every token. */
    private static final long CHECK_NANOS = 10_000_000;

    /** With a larger limit, the heap may hold the file system too, and a collection could take too long. */
    private static final long LARGEST_HEAP_BYTES = 256L << 20;

    private final HeapShrinker heap = HeapShrinker.forRing();

    private final boolean isEnabled = Runtime.getRuntime().maxMemory() <= LARGEST_HEAP_BYTES;
    private long nextTickNanos;
    private long nextCheckNanos;

    @Override
    public void afterInputs(long nowNanos) {
        if (!isEnabled || nowNanos < nextCheckNanos) {
            return;
        }
        nextCheckNanos = nowNanos + CHECK_NANOS;
        if (nowNanos < nextTickNanos) {
            heap.limitGrowth();
        } else {
            nextTickNanos = nowNanos + PERIOD_NANOS;
            heap.tick(0);
        }
    }
}
