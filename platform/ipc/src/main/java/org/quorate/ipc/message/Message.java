package org.quorate.ipc.message;

/** An IPC request, response or event. */
public interface Message {
    /** Encodes the whole message, including its header. */
    byte[] encode();
}
