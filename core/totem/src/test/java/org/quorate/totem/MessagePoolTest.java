package org.quorate.totem;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.totem.queue.MessageBuffer;
import org.quorate.totem.queue.MessageBufferPool;

class MessagePoolTest {
    private final MessageBufferPool pool = new MessageBufferPool();

    private List<MessageBuffer> take(int count) {
        return IntStream.range(0, count).mapToObj(i -> pool.acquire(1000)).toList();
    }

    /** The buffers of a burst are dropped when it is over, while those in regular use are kept. */
    @Test
    void whatNobodyNeedsAnyMoreIsGivenUp() {
        List<MessageBuffer> burst = take(100);
        burst.forEach(pool::release);
        pool.trim();
        List<MessageBuffer> few = take(10);
        assertThat(burst).containsAll(few);
        few.forEach(pool::release);
        pool.trim();
        assertThat(take(20)).filteredOn(burst::contains).hasSize(10);
    }
}
