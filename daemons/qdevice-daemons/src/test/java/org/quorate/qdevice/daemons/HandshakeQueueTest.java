package org.quorate.qdevice.daemons;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class HandshakeQueueTest {
    private static final Duration NEVER = Duration.ofDays(1);
    private static final byte[] HELLO = {22, 3, 1, 0, 2, 1, 0};

    private static InputStream hello() {
        return new ByteArrayInputStream(HELLO);
    }

    /** Returns once the client waits for its turn. */
    private static FutureTask<InputStream> enqueue(HandshakeQueue queue) throws InterruptedException {
        FutureTask<InputStream> turn = new FutureTask<>(() -> queue.awaitTurn(hello()));
        Thread client = Thread.startVirtualThread(turn);
        while (client.getState() != Thread.State.TIMED_WAITING) {
            Thread.sleep(1);
        }
        return turn;
    }

    @Test
    void theNewestClientIsAnsweredFirst() throws Exception {
        try (HandshakeQueue queue = new HandshakeQueue(1, NEVER, NEVER)) {
            InputStream first = queue.awaitTurn(hello());
            FutureTask<InputStream> older = enqueue(queue);
            FutureTask<InputStream> newer = enqueue(queue);

            first.close();
            try (InputStream turn = newer.get()) {
                assertThat(turn).hasBinaryContent(HELLO);
            }
            assertThat(older.get()).hasBinaryContent(HELLO);
        }
    }

    @Test
    void aClientThatDoesNotReadItsAnswerLosesItsTurn() throws IOException {
        try (HandshakeQueue queue = new HandshakeQueue(1, Duration.ofMillis(1), NEVER)) {
            InputStream _ = queue.awaitTurn(hello());

            assertThat(queue.awaitTurn(hello())).hasBinaryContent(HELLO);
        }
    }

    @Test
    void aClientThatWaitsTooLongIsRefused() {
        try (HandshakeQueue queue = new HandshakeQueue(0, NEVER, Duration.ofMillis(1))) {
            assertThatIOException()
                    .isThrownBy(() -> queue.awaitTurn(hello()))
                    .withMessageContaining("Too many clients");
        }
    }

    @Test
    void otherBytesAreHandedOnWithoutATurn() throws IOException {
        try (HandshakeQueue queue = new HandshakeQueue(0, NEVER, NEVER)) {
            for (byte[] bytes : new byte[][] {{}, {22, 3}, {22, 3, 1, -1, -1}, {'G', 'E', 'T', ' ', '/'}}) {
                assertThat(queue.awaitTurn(new ByteArrayInputStream(bytes))).hasBinaryContent(bytes);
            }
        }
    }
}
