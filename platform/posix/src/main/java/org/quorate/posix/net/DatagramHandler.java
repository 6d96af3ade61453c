package org.quorate.posix.net;

import org.quorate.base.IpAddress;

/** Receives the datagrams of a {@link UdpReceiveBatch}, in the order in which the kernel received them. */
@FunctionalInterface
public interface DatagramHandler {
    /**
     * Handles one datagram. The handler may modify the bytes until it returns.
     *
     * @param source the sender's address, which is usually the same object for the same address
     * @param port the sender's port, 0 to 65535
     * @param length the size of the datagram, 0 to 65527 bytes
     */
    void onDatagram(IpAddress source, int port, byte[] buffer, int offset, int length);
}
