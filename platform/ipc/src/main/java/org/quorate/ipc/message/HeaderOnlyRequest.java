package org.quorate.ipc.message;

import org.jspecify.annotations.Nullable;

/** A request that consists only of its header, 16 bytes. */
public record HeaderOnlyRequest(int id) implements IpcMessage {
    @Override
    public byte[] encode() {
        return IpcMessageHeader.request(id, IpcMessageHeader.REQUEST_BYTES);
    }

    public static @Nullable HeaderOnlyRequest decode(byte[] buffer, int offset, int length) {
        return length < IpcMessageHeader.REQUEST_BYTES
                ? null
                : new HeaderOnlyRequest(IpcMessageHeader.id(buffer, offset));
    }
}
