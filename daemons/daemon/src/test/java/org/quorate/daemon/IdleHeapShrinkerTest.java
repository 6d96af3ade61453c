package org.quorate.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class IdleHeapShrinkerTest {
    private static final long MIB = 1024 * 1024;

    /** Grows under load, and shrinks when it is collected. */
    private static final class FakeHeap implements IdleHeapShrinker.Heap {
        long largest = IdleHeapShrinker.LARGEST_HEAP_BYTES;
        long size = 30 * MIB;
        long allocated;
        int collections;

        @Override
        public long largest() {
            return largest;
        }

        @Override
        public long size() {
            return size;
        }

        @Override
        public long allocated() {
            return allocated;
        }

        @Override
        public void collect() {
            collections++;
            size = 70 * MIB;
        }
    }

    private final FakeHeap heap = new FakeHeap();
    private final IdleHeapShrinker release = new IdleHeapShrinker(heap);
    private long nanos;

    /** Runs this many periods, and allocates this much in each. */
    private void run(int periods, long allocated) {
        for (int i = 0; i < periods; i++) {
            heap.allocated = allocated;
            heap.size = Math.min(heap.largest, heap.size + (allocated > 20 * MIB ? allocated : 0));
            nanos = Math.max(nanos + 1, release.nextDeadlineNanos());
            release.afterInputs(nanos);
        }
    }

    @Test
    void itIsCollectedOnceWhenLoadIsOver() {
        run(5, 40 * MIB);
        assertThat(heap.collections).isZero();
        run(20, MIB);
        assertThat(heap.collections).isOne();
        run(3, 40 * MIB);
        run(20, MIB);
        assertThat(heap.collections).isEqualTo(2);
    }

    @Test
    void aNodeThatNeverHadLoadIsLeftAlone() {
        run(40, MIB);
        assertThat(heap.collections).isZero();
    }

    @Test
    void aHeapThatHoldsMoreThanTheRingIsLeftAlone() {
        heap.largest = IdleHeapShrinker.LARGEST_HEAP_BYTES + 1;
        run(1, 200 * MIB);
        assertThat(release.nextDeadlineNanos()).isEqualTo(Long.MAX_VALUE);
        assertThat(heap.collections).isZero();
    }
}
