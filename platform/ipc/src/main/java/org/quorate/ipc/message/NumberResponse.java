package org.quorate.ipc.message;

import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.Endian;

/**
 * A response with one number, 32 bytes: u32 @24. It is the local node ID in cfg and cpg. In quorum, it is the quorate
 * flag (id 0) or the quorum type (ids 4 and 5).
 */
public record NumberResponse(int id, int error, int number) implements IpcMessage {
    private static final int BYTES = 32;
    private static final int NUMBER = 24;

    @Override
    public byte[] encode() {
        byte[] message = IpcMessageHeader.response(id, BYTES, error);
        Endian.LITTLE.putInt(message, NUMBER, number);
        return message;
    }

    public static @Nullable NumberResponse decode(byte[] buffer, int offset, int length) {
        return length < BYTES
                ? null
                : new NumberResponse(
                        IpcMessageHeader.id(buffer, offset),
                        IpcMessageHeader.error(buffer, offset),
                        Endian.LITTLE.getInt(buffer, offset + NUMBER));
    }
}
