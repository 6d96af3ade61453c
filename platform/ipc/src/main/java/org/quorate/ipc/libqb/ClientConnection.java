package org.quorate.ipc.libqb;

import org.quorate.posix.local.PeerCredentials;

/** A client's connection, as seen by the session that serves it. */
public interface ClientConnection {
    /** Returns a number that is unique among all connections of a server, including closed ones. */
    long number();

    /** Returns the real IDs of the client process. */
    PeerCredentials peer();

    /** Returns the maximum size of a message in either direction, in bytes. */
    int bufferBytes();

    /**
     * Answers the current request, or one whose answer was deferred. This has no effect if the client has disconnected.
     */
    void reply(byte[] message, int length);

    /**
     * Sends an event that consists of two parts, which are copied. If the channel is full, the event is queued, and no
     * later event overtakes it.
     */
    void event(byte[] head, int headLength, byte[] body, int bodyOffset, int bodyLength);

    /**
     * Returns whether the backlog is so large that the client should read before it sends; see
     * {@link IpcEventQueueLimits#holdBackBytes}.
     */
    boolean isBehind();

    /**
     * Returns whether the backlog is so large that no more requests should be accepted from the client; see
     * {@link IpcEventQueueLimits#maxSilentBytes}.
     */
    boolean isOverwhelmed();

    /**
     * Sets whether flow control stops the client's multicasts while it is behind. This is unsuitable for a client whose
     * multicasts are answered: its library would wait for a second inside the call and could not read in that time.
     * Such a client is throttled through the answer instead.
     */
    void holdByFlowControl(boolean hold);

    /**
     * Records whether the client is in the middle of a fragmented message, whose fragments are answered. libcpg reads
     * no events before the last fragment.
     */
    default void insideMessage(boolean inside) {}
}
