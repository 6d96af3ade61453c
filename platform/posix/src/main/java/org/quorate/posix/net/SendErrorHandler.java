package org.quorate.posix.net;

/** Is notified of the entries of a {@link UdpSendBatch} that could not be sent. */
@FunctionalInterface
public interface SendErrorHandler {
    /**
     * Reports that the rest of an entry was dropped. Later entries are still sent. EMSGSIZE means that a datagram is
     * too large for the device; the {@link SocketErrorQueue} then reports the maximum size.
     *
     * @param entry the index that {@link UdpSendBatch#add} returned
     * @param errno see {@link org.quorate.posix.Errno}
     */
    void onSendError(int entry, UdpAddress destination, int errno);
}
