package org.quorate.system;

import java.util.Arrays;
import org.quorate.base.wire.Endian;

/** Generates the content of a client's n-th message. The C program and the Java client generate the same bytes. */
public final class MessagePattern {
    /** Each message starts with a stamp of this size, which holds its sequence number. */
    public static final int STAMP_BYTES = 8;

    private static final int SPAN = 4096;
    private static final int SHIFT = 7;

    private final byte[] bytes;

    /**
     * Creates the pattern.
     *
     * @param maxSize the maximum size of a message, in bytes
     */
    public MessagePattern(int maxSize) {
        bytes = new byte[maxSize + SPAN];
        long random = 88172645463325252L;
        for (int i = 0; i < bytes.length; i++) {
            random ^= random << 13;
            random ^= random >>> 7;
            random ^= random << 17;
            bytes[i] = (byte) random;
        }
    }

    private static int start(long sequence) {
        return Math.floorMod(sequence * SHIFT, SPAN);
    }

    /**
     * Fills {@code message} with the content of message number {@code sequence}. The array must be large enough for the
     * stamp.
     */
    public void fill(long sequence, byte[] message) {
        System.arraycopy(bytes, start(sequence), message, 0, message.length);
        Endian.LITTLE.putLong(message, 0, sequence);
    }

    /**
     * Returns whether the message at {@code offset} has the bytes of message number {@code sequence}, in a range after
     * its stamp.
     */
    boolean matches(long sequence, byte[] buffer, int offset, int from, int to) {
        int start = start(sequence);
        return Arrays.equals(buffer, offset + from, offset + to, bytes, start + from, start + to);
    }

    /** Consumes a message. The bytes are valid only during the call. */
    interface MessageConsumer<E extends Exception> {
        void of(byte[] buffer, int offset, int length) throws E;
    }

    /** Generates message number {@code sequence}, counted from 0, and passes it to the consumer. */
    <E extends Exception> void use(long sequence, int size, MessageConsumer<E> messageConsumer) throws E {
        int start = start(sequence);
        byte[] keep = new byte[STAMP_BYTES];
        System.arraycopy(bytes, start, keep, 0, STAMP_BYTES);
        for (int i = 0; i < Math.min(size, STAMP_BYTES); i++) {
            bytes[start + i] = (byte) (sequence >>> (8 * i));
        }
        try {
            messageConsumer.of(bytes, start, size);
        } finally {
            System.arraycopy(keep, 0, bytes, start, STAMP_BYTES);
        }
    }

    /** Returns the hash of message number {@code sequence}, as it appears in trace files. */
    String hash(long sequence, int size) {
        String[] hash = {""};
        use(
                sequence,
                size,
                (buffer, offset, length) ->
                        hash[0] = OrderHash.text(OrderHash.add(OrderHash.START, buffer, offset, length)));
        return hash[0];
    }
}
