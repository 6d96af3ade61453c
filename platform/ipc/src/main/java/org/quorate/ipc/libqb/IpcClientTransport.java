package org.quorate.ipc.libqb;

import org.quorate.posix.PosixException;

/**
 * The client's side of the three one-way channels of a connection. The methods return byte counts or negated error
 * numbers.
 */
interface IpcClientTransport extends AutoCloseable {
    /** Returns 0, or {@code -ENOTCONN} if the server is known to have disconnected. */
    int state();

    /** Returns the flow-control word, which the server sets to block senders. */
    int flowControl();

    /** Sends a request. Returns 0, or {@code -EAGAIN} if the channel is full. */
    int send(byte[] message, int length) throws PosixException;

    /** Waits for a response. Returns its length, or {@code -ETIMEDOUT} after the timeout. */
    int receive(byte[] buffer, int millis) throws PosixException;

    /** Returns the descriptor that becomes readable when an event is waiting. */
    int eventDescriptor();

    /** Returns true only if an event is waiting; a transport that would need a system call to know returns false. */
    default boolean hasEvent() {
        return false;
    }

    /** Reads a waiting event. Returns its length, or {@code -EAGAIN} if there is none. */
    int event(byte[] buffer);

    @Override
    void close();
}
