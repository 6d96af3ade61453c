package org.quorate.host;

/**
 * Keeps the heap close to the size of what it holds. The serial collector frees the old generation only when the heap has reached its
 * limit, and until then lets it grow with every object that survives a young collection. This class therefore requests a full collection
 * when the heap has outgrown its last size, and once more when that activity has ended.
 *
 * <p>The permitted growth of a large heap is a share of its size, so the time for all collections is proportional to the allocated bytes.
 * The object is not thread-safe.
 */
public final class HeapShrinker {
    private static final long MEBIBYTE = 1 << 20;

    /** The heap may grow by this share of its size, and a collection at rest must gain that share. */
    private static final int SHARE = 16;

    /** The activity has ended when this many ticks in a row have seen no change. */
    private static final int QUIET_TICKS = 2;

    /** The JVM's heap. */
    interface Heap {
        /** Returns the current size in bytes, including garbage and free space. */
        long size();

        void collect();
    }

    private static final class JavaHeap implements Heap {
        @Override
        public long size() {
            return Runtime.getRuntime().totalMemory();
        }

        @Override
        public void collect() {
            System.gc();
        }
    }

    private final Heap heap;
    private final long leastGrowthBytes;
    private final long leastGainBytes;

    /** The size of the heap after the last collection. */
    private long keptBytes;

    /** Whether the last collection came in the middle of some work, whose objects it has kept. */
    private boolean hasKeptWork;

    private long mostHeldBytes;
    private long lastSizeBytes;
    private long lastHeldBytes;
    private int quietTicks;

    HeapShrinker(Heap heap, long leastGrowthMebibytes, long leastGainMebibytes) {
        this.heap = heap;
        this.leastGrowthBytes = leastGrowthMebibytes * MEBIBYTE;
        this.leastGainBytes = leastGainMebibytes * MEBIBYTE;
        this.keptBytes = heap.size();
    }

    /** Returns a shrinker that permits 16 MiB of growth during work, and 2 MiB at rest. */
    public static HeapShrinker eager() {
        return new HeapShrinker(new JavaHeap(), 16, 2);
    }

    /** Returns a shrinker for a process whose pauses others wait for. It acts only after 24 MiB of growth, which takes a heavy load. */
    public static HeapShrinker reluctant() {
        return new HeapShrinker(new JavaHeap(), 24, 24);
    }

    /** Collects if the heap has grown too far. Otherwise the call takes nanoseconds, so it may follow every piece of work. */
    public void limitGrowth() {
        long permitted = Math.max(leastGrowthBytes, keptBytes / SHARE);
        if (heap.size() - keptBytes > permitted) {
            collect();
        }
    }

    /**
     * Collects if an activity has ended and has left garbage. The caller runs this every few seconds.
     *
     * @param heldBytes an estimate of the caller's long-lived data, whose decrease is otherwise invisible; 0 if that does not vary
     */
    public void tick(long heldBytes) {
        limitGrowth();
        long size = heap.size();
        boolean isQuiet = size == lastSizeBytes && Math.abs(heldBytes - lastHeldBytes) < MEBIBYTE;
        quietTicks = isQuiet ? Math.min(quietTicks + 1, QUIET_TICKS) : 0;
        lastSizeBytes = size;
        lastHeldBytes = heldBytes;
        mostHeldBytes = Math.max(mostHeldBytes, heldBytes);
        long gain = Math.max(size - keptBytes, mostHeldBytes - heldBytes);
        if (quietTicks == QUIET_TICKS && (hasKeptWork || gain > Math.max(leastGainBytes, keptBytes / SHARE))) {
            collect();
            hasKeptWork = false;
            mostHeldBytes = heldBytes;
        }
    }

    /** Collects now, for a caller that knows that it has made much garbage. */
    public void collect() {
        heap.collect();
        hasKeptWork = true;
        keptBytes = heap.size();
        quietTicks = 0;
    }
}
