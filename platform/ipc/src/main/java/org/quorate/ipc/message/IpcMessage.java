package org.quorate.ipc.message;

/** An IPC request, response or event. */
public interface IpcMessage {
    /** Encodes the whole message, including its header. */
    byte[] encode();
}
