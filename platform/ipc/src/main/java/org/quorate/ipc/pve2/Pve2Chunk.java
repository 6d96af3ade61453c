package org.quorate.ipc.pve2;

import java.nio.ByteBuffer;
import org.quorate.base.wire.Endian;
import org.quorate.ipc.message.IpcMessageHeader;

/** The layout of a response to a client that accepts its answer in chunks (spec 60 §7.1). */
public final class Pve2Chunk {
    /** The bit of a request ID with which a client accepts chunks. */
    public static final int ACCEPTED = 1 << 30;

    /** The operation that fetches the next chunk. It exists only together with {@link #ACCEPTED}. */
    public static final int NEXT = 0x10000;

    public static final int HEADER_BYTES = 40;

    private static final int FLAGS = 24;
    private static final int INDEX = 32;
    private static final int MORE = 2;
    private static final int LAST = 4;

    private Pve2Chunk() {}

    /**
     * Encodes as much of an answer as fits into one message, and advances the buffer by that.
     *
     * @param error 0, or a negated errno
     */
    public static byte[] encode(int operation, int error, int index, ByteBuffer answer, int messageBytes) {
        int length = Math.clamp((long) messageBytes - HEADER_BYTES, 0, answer.remaining());
        byte[] message = IpcMessageHeader.response(operation, HEADER_BYTES + length, error);
        answer.get(message, HEADER_BYTES, length);
        Endian.LITTLE.putInt(message, FLAGS, answer.hasRemaining() ? MORE : LAST);
        Endian.LITTLE.putInt(message, INDEX, index);
        return message;
    }

    static boolean isLast(byte[] message) {
        return (Endian.LITTLE.getInt(message, FLAGS) & MORE) == 0;
    }
}
