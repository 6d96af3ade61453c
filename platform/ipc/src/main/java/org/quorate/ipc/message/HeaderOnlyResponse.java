package org.quorate.ipc.message;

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
}
