package org.quorate.qdevice.daemons;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Lets qnetd answer a few TLS ClientHellos at a time, the newest first. Each answer costs an RSA signature. After a restart, more clients
 * can ask than qnetd serves within their timeout. In the order of arrival, it would then sign only for clients that have already given up.
 */
final class HandshakeQueue implements AutoCloseable {
    private static final int HEADER_BYTES = 5;
    private static final int HANDSHAKE_RECORD = 22;
    private static final int MAX_RECORD_BYTES = 16 * 1024;

    /** A client's first TLS record. The JDK closes this stream when it has answered the record and reads on, which ends the turn. */
    private static final class Turn extends ByteArrayInputStream {
        final CountDownLatch begun = new CountDownLatch(1);
        final CountDownLatch ended = new CountDownLatch(1);

        Turn(byte[] record) {
            super(record);
        }

        @Override
        public void close() {
            ended.countDown();
        }
    }

    private final BlockingDeque<Turn> waiting = new LinkedBlockingDeque<>();
    private final Duration longestTurn;
    private final Duration longestWait;
    private final List<Thread> dispatchers;

    /**
     * Starts the queue.
     *
     * @param turns how many clients are answered at once
     * @param longestTurn for how long a client that does not read its answer can keep the next one waiting
     * @param longestWait after which time a client is refused
     */
    HandshakeQueue(int turns, Duration longestTurn, Duration longestWait) {
        this.longestWait = longestWait;
        this.longestTurn = longestTurn;
        // Virtual threads that wake each other run before those that a socket wakes, so new clients would never get
        // into the queue.
        dispatchers = Stream.generate(
                        () -> Thread.ofPlatform().daemon().name("handshakes").start(this::dispatch))
                .limit(turns)
                .toList();
    }

    private void dispatch() {
        try {
            while (true) {
                Turn turn = waiting.takeLast();
                turn.begun.countDown();
                boolean _ = turn.ended.await(longestTurn.toNanos(), TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Reads a client's first TLS record, and then waits for its turn. A silent client thus delays nobody.
     *
     * @return the bytes that were read; closing the stream ends the turn
     * @throws IOException if the read fails, the wait lasts too long, or the thread is interrupted
     */
    InputStream awaitTurn(InputStream client) throws IOException {
        byte[] header = client.readNBytes(HEADER_BYTES);
        int length = header.length < HEADER_BYTES ? 0 : ByteBuffer.wrap(header).getChar(3);
        if (length == 0 || length > MAX_RECORD_BYTES || header[0] != HANDSHAKE_RECORD) {
            // The JDK names what is wrong with it.
            return new ByteArrayInputStream(header);
        }
        byte[] body = client.readNBytes(length);
        Turn turn = new Turn(ByteBuffer.allocate(HEADER_BYTES + body.length)
                .put(header)
                .put(body)
                .array());
        waiting.addLast(turn);
        try {
            if (turn.begun.await(longestWait.toNanos(), TimeUnit.NANOSECONDS)) {
                return turn;
            }
        } catch (InterruptedException disconnected) {
            Thread.currentThread().interrupt();
        }
        waiting.remove(turn);
        turn.close();
        throw new IOException("Too many clients are waiting for a TLS handshake");
    }

    @Override
    public void close() {
        dispatchers.forEach(Thread::interrupt);
    }
}
