package org.quorate.daemon.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests the order, limits and accounting of a client's queued output. */
final class ClientOutputBufferTest {
    @Test
    void bytesComeOutInTheOrderTheyWentIn() throws InterruptedException {
        ClientBacklogBudget shared = new ClientBacklogBudget(1 << 24);
        ClientOutputBuffer buffer = new ClientOutputBuffer(1 << 24, shared, () -> {});
        Random random = new Random(1);
        ByteArrayOutputStream in = new ByteArrayOutputStream();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int waiting = 0;
        for (int i = 0; i < 2000; i++) {
            byte[] head = new byte[random.nextInt(16)];
            byte[] tail = new byte[random.nextInt(i % 50 == 0 ? 200_000 : 300)];
            random.nextBytes(head);
            random.nextBytes(tail);
            in.writeBytes(head);
            in.writeBytes(tail);
            assertThat(buffer.put(head, head.length, tail, 0, tail.length)).isTrue();
            waiting += head.length + tail.length;
            if (waiting > 0 && random.nextInt(3) == 0) {
                waiting -= copy(Objects.requireNonNull(buffer.take()), out);
            }
        }
        buffer.end();
        for (ByteBuffer taken = buffer.take(); taken != null; taken = buffer.take()) {
            assertThat(copy(taken, out)).isPositive();
        }
        assertThat(out.toByteArray()).isEqualTo(in.toByteArray());
        assertThat(shared.reserve(1 << 24)).isTrue();
    }

    @Test
    void whatWaitsForAClientIsTold() throws InterruptedException {
        ClientOutputBuffer buffer = new ClientOutputBuffer(1000, new ClientBacklogBudget(1000), () -> {});
        List<Long> lag = new ArrayList<>();
        buffer.reportLag((waitingBytes, silentNanos) -> lag.add(waitingBytes));
        assertThat(lag).isEmpty();
        assertThat(buffer.put(new byte[700])).isTrue();
        buffer.reportLag((waitingBytes, silentNanos) -> lag.add(waitingBytes));
        assertThat(buffer.take()).isNotNull();
        buffer.reportLag((waitingBytes, silentNanos) -> lag.add(waitingBytes));
        assertThat(lag).containsExactly(700L);
    }

    private static int copy(ByteBuffer taken, ByteArrayOutputStream out) {
        byte[] bytes = new byte[taken.remaining()];
        taken.get(bytes);
        out.writeBytes(bytes);
        return bytes.length;
    }

    @Test
    void beyondItsLimitItEndsOnceAndKeepsWhatItHas() throws InterruptedException {
        CountDownLatch overflows = new CountDownLatch(1);
        ClientOutputBuffer buffer = new ClientOutputBuffer(100, new ClientBacklogBudget(1000), overflows::countDown);
        assertThat(buffer.put(new byte[100])).isTrue();
        assertThat(buffer.put(new byte[1])).isFalse();
        assertThat(buffer.put(new byte[1])).isFalse();
        assertThat(overflows.await(1, TimeUnit.MINUTES)).isTrue();
        assertThat(Objects.requireNonNull(buffer.take()).remaining()).isEqualTo(100);
        assertThat(buffer.take()).isNull();
    }

    @Test
    void manyOutboxesShareOneLimit() {
        ClientBacklogBudget shared = new ClientBacklogBudget(150);
        ClientOutputBuffer one = new ClientOutputBuffer(100, shared, () -> {});
        ClientOutputBuffer two = new ClientOutputBuffer(100, shared, () -> {});
        assertThat(one.put(new byte[100])).isTrue();
        assertThat(two.put(new byte[51])).isFalse();
        one.discard();
        ClientOutputBuffer three = new ClientOutputBuffer(100, shared, () -> {});
        assertThat(three.put(new byte[100])).isTrue();
        three.discard();
        three.discard();
        assertThat(shared.reserve(150)).isTrue();
    }
}
