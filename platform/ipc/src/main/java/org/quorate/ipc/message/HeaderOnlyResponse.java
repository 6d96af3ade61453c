package org.quorate.ipc.message;

import org.jspecify.annotations.Nullable;

/**
 * A response that consists only of its header, 24 bytes.
 *
 * @param error a {@code cs_error_t}
 */
public record HeaderOnlyResponse(int id, int error) implements IpcMessage {
    @Override
    public byte[] encode() {
        return IpcMessageHeader.response(id, IpcMessageHeader.RESPONSE_BYTES, error);
    }

    public static @Nullable HeaderOnlyResponse decode(byte[] buffer, int offset, int length) {
        return length < IpcMessageHeader.RESPONSE_BYTES
                ? null
                : new HeaderOnlyResponse(IpcMessageHeader.id(buffer, offset), IpcMessageHeader.error(buffer, offset));
    }
}
