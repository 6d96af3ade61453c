package org.quorate.client.connection;

/**
 * Transfers the encoded requests, responses and events of one service (spec 40 §10). One thread at a time sends
 * requests, and one other thread reads events. The methods return a length or a negated errno.
 */
public interface ServiceConnection extends AutoCloseable {
    /** Returns the maximum size of a message, in bytes. */
    int bufferBytes();

    /**
     * Returns the size that the buffers for responses and events must have at least, in bytes. It suffices for every
     * response.
     */
    default int leastBufferBytes() {
        return bufferBytes();
    }

    /**
     * Sends a multicast, which has no response.
     *
     * @param message the message, which the caller must not modify afterwards
     * @return 0, {@code -EAGAIN} while flow control blocks senders, or {@code -ENOTCONN} if the node has disconnected
     */
    int send(byte[] message, int length);

    /**
     * Sends a request and waits for its response.
     *
     * @return the length of the response, {@code -EAGAIN} if there is no space for the request, or {@code -ENOTCONN} if
     *     the node has disconnected
     */
    int call(byte[] request, int length, byte[] response);

    /**
     * Waits for an event.
     *
     * @return the length of the event, {@code -EAGAIN} after a spurious wakeup, {@code -ENOBUFS} if the event
     *     waits for a buffer of {@link #bufferBytes}, or {@code -ENOTCONN} if the node has
     *     disconnected or the connection was abandoned
     */
    int nextEvent(byte[] buffer);

    /** Returns true only if an event is waiting for {@link #nextEvent}. It may miss one. */
    default boolean hasEvent() {
        return false;
    }

    /** Returns the process id of the daemon, or 0 if the node is no separate process or its id is not visible here. */
    default int daemonPid() {
        return 0;
    }

    /** Aborts the wait for events. Any thread may call this, and {@link #close} must still be called afterwards. */
    void abandon();

    /** Releases the connection. No thread may be using it any more. */
    @Override
    void close();
}
