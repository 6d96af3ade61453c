package org.quorate.ipc.message;

import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.Endian;

/**
 * A request with one handle, 24 bytes: u64 @16. Both cmap and cpg use it for iteration next and iteration finalize,
 * cmap also for track delete, and cpg for zero-copy execute.
 */
public record HandleRequest(int id, long handle) implements IpcMessage {
    private static final int BYTES = 24;
    private static final int HANDLE = 16;

    @Override
    public byte[] encode() {
        byte[] message = IpcMessageHeader.request(id, BYTES);
        Endian.LITTLE.putLong(message, HANDLE, handle);
        return message;
    }

    public static @Nullable HandleRequest decode(byte[] buffer, int offset, int length) {
        return length < BYTES
                ? null
                : new HandleRequest(
                        IpcMessageHeader.id(buffer, offset), Endian.LITTLE.getLong(buffer, offset + HANDLE));
    }
}
