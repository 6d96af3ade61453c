package org.quorate.ipc.libqb;

import java.lang.foreign.MemorySegment;
import java.util.function.IntPredicate;

/**
 * The server's side of the three one-way channels of a connection. The methods return byte counts or negated error
 * numbers. Every method may throw {@link InternalError} if the client has truncated a shared file.
 */
interface IpcServerTransport {
    /** Returns the setup response for the client. */
    IpcSetupResponse describe(int bufferBytes);

    /** Returns the descriptor that becomes readable when a request arrives. */
    int requestDescriptor();

    /** Returns an estimate of the number of waiting requests. Only {@link #receive} is authoritative. */
    int waiting();

    /** Returns whether a request is waiting whose ID matches. It returns {@code false} if the channel cannot peek. */
    boolean isNext(IntPredicate ids);

    /** Reads the next request. Returns its length, or {@code -EAGAIN} if there is none. */
    int receive(byte[] buffer);

    /** Informs the transport that this many requests have been read since the last call. */
    void received(int requests);

    /** Sends a response. Returns 0 or a negated error number. */
    int respond(byte[] message, int offset, int length);

    /** Sends an event that consists of two parts. Returns 0, or {@code -EAGAIN} if the channel is full. */
    int event(byte[] head, int headLength, byte[] body, int bodyOffset, int bodyLength);

    /** Sends an event in one piece, with the same result as the other overload. */
    int event(MemorySegment message);

    /** Wakes the client for the events sent. Returns the number of wakeups that could not be delivered yet. */
    int wake();

    void setFlowControl(int value);

    /** Releases all resources and removes the files created for the client. */
    void close();
}
