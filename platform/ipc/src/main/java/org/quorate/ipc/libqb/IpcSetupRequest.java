package org.quorate.ipc.libqb;

import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.Endian;

/**
 * The first message that a client sends (spec 40 §2.2), 24 bytes.
 *
 * <pre>
 *  0  i32  id, -1
 *  8  i32  size, 24
 * 16  u32  requested size of each channel's buffer, in bytes
 * </pre>
 */
record IpcSetupRequest(int bufferBytes) {
    static final int BYTES = 24;
    static final int ID = -1;

    private static final int ID_OFFSET = 0;
    private static final int SIZE_OFFSET = 8;
    private static final int BUFFER_OFFSET = 16;

    byte[] encode() {
        byte[] message = new byte[BYTES];
        Endian.LITTLE.putInt(message, ID_OFFSET, ID);
        Endian.LITTLE.putInt(message, SIZE_OFFSET, BYTES);
        Endian.LITTLE.putInt(message, BUFFER_OFFSET, bufferBytes);
        return message;
    }

    /** Returns {@code null} if the message is not a setup request. As in libqb, the size field is ignored. */
    static @Nullable IpcSetupRequest decode(byte[] message) {
        if (message.length < BYTES || Endian.LITTLE.getInt(message, ID_OFFSET) != ID) {
            return null;
        }
        return new IpcSetupRequest(Endian.LITTLE.getInt(message, BUFFER_OFFSET));
    }
}
