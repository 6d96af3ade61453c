package org.quorate.ipc.libqb;

/** Handles the requests of one connected client for a service. */
public interface IpcSession {
    /**
     * Handles a request. Its length is at least that of a header and matches the header's size field; nothing else has
     * been checked. A request that expects an answer gets exactly one {@link IpcConnection#reply}, now or later.
     *
     * @param buffer the request's buffer, which is valid only during the call
     */
    void onRequest(int id, byte[] buffer, int offset, int length);

    /** Signals that the client has disconnected. The connection accepts no more replies or events. */
    void onDisconnect();
}
