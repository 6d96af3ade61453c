package org.quorate.daemon;

import org.quorate.host.HeapShrinker;
import org.quorate.runtime.EventLoopHook;

/**
 * Bounds the daemon's heap under load, and returns the memory afterwards. A collection takes a few tens of milliseconds, a fraction of
 * any token timeout. The hook needs no deadline, because the loop runs several times in each token timeout.
 */
final class HeapShrinkerHook implements EventLoopHook {
    private static final long PERIOD_NANOS = 2_000_000_000L;

    /** A larger limit means that the heap holds more than the ring. The file system then shrinks it, or the operator wants it large. */
    private static final long LARGEST_HEAP_BYTES = 256L << 20;

    private final HeapShrinker heap = HeapShrinker.reluctant();
    private final boolean isEnabled = Runtime.getRuntime().maxMemory() <= LARGEST_HEAP_BYTES;
    private long nextTickNanos;

    @Override
    public void afterInputs(long nowNanos) {
        if (!isEnabled) {
            return;
        }
        if (nowNanos < nextTickNanos) {
            heap.limitGrowth();
        } else {
            nextTickNanos = nowNanos + PERIOD_NANOS;
            heap.tick(0);
        }
    }
}
