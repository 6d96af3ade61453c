package org.quorate.client.service;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.quorate.client.connection.ServiceConnection;
import org.quorate.ipc.message.IpcMessage;
import org.quorate.posix.Errno;

/** A connection that returns the answers that a test has scripted. */
final class FakeConnection implements ServiceConnection {
    private static final int BUFFER = 4096;
    private static final byte[] END = {};

    /** The answers to calls, in order. The last one is repeated. */
    final Deque<byte[]> answers = new ArrayDeque<>();

    final BlockingQueue<byte[]> events = new LinkedBlockingQueue<>();
    volatile int sendResult;
    volatile Consumer<byte[]> onSend = message -> {};
    volatile boolean closed;

    /** Replaces the remaining answers. */
    synchronized void answer(IpcMessage... messages) {
        answers.clear();
        for (IpcMessage message : messages) {
            answers.add(message.encode());
        }
    }

    void event(IpcMessage event) {
        events.add(event.encode());
    }

    @Override
    public int bufferBytes() {
        return BUFFER;
    }

    @Override
    public int send(byte[] message, int length) {
        onSend.accept(message);
        return sendResult;
    }

    @Override
    public synchronized int call(byte[] request, int length, byte[] response) {
        byte[] answer = answers.size() > 1 ? answers.poll() : answers.element();
        System.arraycopy(answer, 0, response, 0, answer.length);
        return answer.length;
    }

    @Override
    public int nextEvent(byte[] buffer) {
        try {
            byte[] event = events.take();
            System.arraycopy(event, 0, buffer, 0, event.length);
            return event.length == 0 ? -Errno.ENOTCONN : event.length;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return -Errno.ENOTCONN;
        }
    }

    @Override
    public void abandon() {
        events.add(END);
    }

    @Override
    public void close() {
        closed = true;
    }
}
