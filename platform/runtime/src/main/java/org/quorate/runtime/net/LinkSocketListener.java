package org.quorate.runtime.net;

import org.quorate.base.IpAddress;
import org.quorate.knet.SendError;

/** Receives the events of the link sockets on behalf of the node's loop. */
public interface LinkSocketListener {
    /** Handles a received datagram. The receiver may modify the bytes until it returns. */
    void onDatagram(int link, IpAddress source, int port, byte[] buffer, int offset, int length);

    /**
     * Handles a datagram that could not be sent.
     *
     * @param hostId the destination, or {@link org.quorate.knet.DatagramSender#GROUP} if the datagram was for all nodes
     * @param kernelMtu the largest IP packet in bytes, or 0 if unknown
     * @param lost the number of messages that were not sent; 0 if the kernel only added details about an earlier error
     */
    void onSendError(int link, int hostId, SendError kind, int kernelMtu, int lost);

    /** Handles an ICMP error that means that the peer is unreachable. */
    void onPeerError(int link, IpAddress destination, IpAddress offender, String text);
}
