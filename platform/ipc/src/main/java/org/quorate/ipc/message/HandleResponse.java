package org.quorate.ipc.message;

import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.Endian;

/**
 * A response with one handle, 32 bytes: u64 @24. Both cmap and cpg use it for iteration initialize, and cmap also for
 * track add and track delete.
 */
public record HandleResponse(int id, int error, long handle) implements IpcMessage {
    private static final int BYTES = 32;
    private static final int HANDLE = 24;

    @Override
    public byte[] encode() {
        byte[] message = IpcMessageHeader.response(id, BYTES, error);
        Endian.LITTLE.putLong(message, HANDLE, handle);
        return message;
    }

    public static @Nullable HandleResponse decode(byte[] buffer, int offset, int length) {
        return length < BYTES
                ? null
                : new HandleResponse(
                        IpcMessageHeader.id(buffer, offset),
                        IpcMessageHeader.error(buffer, offset),
                        Endian.LITTLE.getLong(buffer, offset + HANDLE));
    }
}
