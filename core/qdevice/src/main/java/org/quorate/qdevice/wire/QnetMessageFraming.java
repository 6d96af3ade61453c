package org.quorate.qdevice.wire;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Frames the messages on a stream (spec 80 §2.1).
 *
 * <pre>
 * offset  bytes
 *      0      2  kind
 *      2      4  length of the body
 *      6      n  body
 * </pre>
 */
public final class QnetMessageFraming {
    public static final int HEADER_BYTES = 6;

    private QnetMessageFraming() {}

    public static byte[] message(int kind, byte[] body) {
        return ByteBuffer.allocate(HEADER_BYTES + body.length)
                .putShort((short) kind)
                .putInt(body.length)
                .put(body)
                .array();
    }

    public static int kind(byte[] header) {
        return ByteBuffer.wrap(header).getChar();
    }

    /** Returns the length of the whole message according to its header, in bytes. */
    public static long length(byte[] header) {
        return HEADER_BYTES + Integer.toUnsignedLong(ByteBuffer.wrap(header).getInt(Short.BYTES));
    }

    public static byte[] body(byte[] message) {
        return Arrays.copyOfRange(message, HEADER_BYTES, message.length);
    }
}
