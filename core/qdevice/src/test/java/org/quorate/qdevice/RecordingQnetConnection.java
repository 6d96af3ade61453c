package org.quorate.qdevice;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;

/** Records the messages that are sent. */
final class RecordingQnetConnection implements QnetConnection {
    final Deque<byte[]> sent = new ArrayDeque<>();
    boolean isClosed;
    private boolean hasTls;

    /** Removes the recorded messages and returns them in hexadecimal. */
    List<String> take() {
        List<String> all = sent.stream().map(HexFormat.of()::formatHex).toList();
        sent.clear();
        return all;
    }

    @Override
    public void send(byte[] message) {
        sent.add(message);
    }

    @Override
    public void startTls() {
        hasTls = true;
    }

    @Override
    public boolean isCertifiedAs(String name) {
        return name.equals("qdtest");
    }

    @Override
    public boolean hasSentCertificate() {
        return hasTls;
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
