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

    /** For a large heap, both the permitted growth and the least gain are its size divided by this. */
    private static final int DIVISOR = 8;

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

    /** Whether the last collection came in the middle of some work, whose objects it had to keep. */
    private boolean hasCollectedDuringWork;

    private long mostHeldBytes;
    private long lastSizeBytes;
    private long lastHeldBytes;
    private int quietTicks;

    /**
     * Creates a shrinker.
     *
     * @param leastGrowthMebibytes how far the heap may grow during work; less saves memory and costs more collections
     * @param leastGainMebibytes how much a collection at rest must be expected to return
     */
    HeapShrinker(Heap heap, long leastGrowthMebibytes, long leastGainMebibytes) {
        this.heap = heap;
        this.leastGrowthBytes = leastGrowthMebibytes * MEBIBYTE;
        this.leastGainBytes = leastGainMebibytes * MEBIBYTE;
        this.keptBytes = heap.size();
    }

    /** Returns the daemon's shrinker. The whole ring waits for a collection, so only a heavy load may cause one. */
    public static HeapShrinker forRing() {
        return new HeapShrinker(new JavaHeap(), 32, 32);
    }

    /**
     * Returns the shrinker of pmxcfs. Writing a file of 1 MiB leaves several MiB of garbage, so with less room the
     * collections would slow it down.
     */
    public static HeapShrinker forFileSystem() {
        return new HeapShrinker(new JavaHeap(), 64, 2);
    }

    /** Returns the shrinker of a service that is mostly idle, and that a short pause does not harm. */
    public static HeapShrinker forIdleService() {
        return new HeapShrinker(new JavaHeap(), 16, 2);
    }

    /** Returns a shrinker that never collects, for code that shares its JVM with something that must not be paused. */
    public static HeapShrinker disabled() {
        return new HeapShrinker(
                new Heap() {
                    @Override
                    public long size() {
                        return 0;
                    }

                    @Override
                    public void collect() {}
                },
                0,
                0);
    }

    /** Collects if the heap has grown too far. Otherwise the call takes nanoseconds, so it may follow every piece of work. */
    public void limitGrowth() {
        long permitted = Math.max(leastGrowthBytes, keptBytes / DIVISOR);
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
        if (quietTicks == QUIET_TICKS
                && (hasCollectedDuringWork || gain > Math.max(leastGainBytes, keptBytes / DIVISOR))) {
            collect();
            hasCollectedDuringWork = false;
            mostHeldBytes = heldBytes;
        }
    }

    /** Collects now, for a caller that knows that it has made much garbage. */
    public void collect() {
        heap.collect();
        hasCollectedDuringWork = true;
        keptBytes = heap.size();
        quietTicks = 0;
    }
}
