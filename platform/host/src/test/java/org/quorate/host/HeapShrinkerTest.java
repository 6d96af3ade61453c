package org.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeapShrinkerTest {
    private static final long MIB = 1 << 20;

    private static final class FakeHeap implements HeapShrinker.Heap {
        long live = 8 * MIB;
        long size = live;
        int collections;
        long collectedBytes;

        @Override
        public long size() {
            return size;
        }

        @Override
        public void collect() {
            collections++;
            collectedBytes += live;
            size = live;
        }
    }

    private final FakeHeap heap = new FakeHeap();
    private final HeapShrinker shrinker = new HeapShrinker(heap, 16, 2);

    private void rest() {
        for (int second = 0; second < 10; second++) {
            shrinker.tick(heap.live);
        }
    }

    /** Promotes one MiB at a time, and returns the largest size of the heap. */
    private long promote(long mebibytes, boolean isLive) {
        long peak = 0;
        for (int i = 0; i < mebibytes; i++) {
            heap.size += MIB;
            heap.live += isLive ? MIB : 0;
            peak = Math.max(peak, heap.size);
            shrinker.limitGrowth();
        }
        return peak;
    }

    @ParameterizedTest
    @CsvSource({"0, 25", "119, 144", "238, 277", "1016, 1153"})
    void garbageNeverExceedsAShareOfTheData(long data, long peak) {
        promote(data, true);
        rest();
        assertThat(promote(2000, false)).isLessThanOrEqualTo(peak * MIB);
        rest();
        assertThat(heap.size).isEqualTo(heap.live);
    }

    @Test
    void theWorkOfAllCollectionsIsProportionalToTheData() {
        promote(10_000, true);
        assertThat(heap.collectedBytes).isLessThan(10 * heap.live);
    }

    @Test
    void deletedDataIsReturnedAlthoughNothingIsAllocated() {
        promote(128, true);
        rest();
        heap.live -= 128 * MIB;
        rest();
        assertThat(heap.size).isEqualTo(8 * MIB);
    }

    @Test
    void whatACollectionHasKeptOfSomeWorkIsReturnedAfterIt() {
        promote(17, true);
        assertThat(heap.collections).isOne();
        heap.live -= 17 * MIB;
        rest();
        assertThat(heap.size).isEqualTo(8 * MIB);
    }

    @Test
    void aHeapThatHardlyGrowsIsNotCollected() {
        promote(1, false);
        rest();
        assertThat(heap.collections).isZero();
    }
}
