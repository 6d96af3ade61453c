package org.quorate.ipc.message;

/** A request that consists only of its header, 16 bytes. */
public record HeaderOnlyRequest(int id) implements IpcMessage {
    @Override
    public byte[] encode() {
        return IpcMessageHeader.request(id, IpcMessageHeader.REQUEST_BYTES);
    }
}
