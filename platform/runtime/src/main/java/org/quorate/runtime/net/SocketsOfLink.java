package org.quorate.runtime.net;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.config.LinkParameters;
import org.quorate.config.MulticastParameters;
import org.quorate.config.Transport;
import org.quorate.posix.PosixException;
import org.quorate.posix.net.MulticastGroup;
import org.quorate.posix.net.UdpAddress;
import org.quorate.posix.net.UdpSocket;
import org.quorate.posix.net.UdpSocket.Fragmentation;

/**
 * The sockets a link needs: one, or with the transport udp three, whose ports and addresses are the original's (spec 20 §8).
 *
 * @param local where single hosts send to
 * @param sender also a receiver unless there is a group
 * @param receivers in the order in which they are read: what was sent to all nodes before a token is read before it
 * @param group of the transport udp
 * @param groupDevice index of the interface on which the group is heard, 0 without one
 */
record SocketsOfLink(
        UdpAddress local,
        UdpSocket sender,
        List<UdpSocket> receivers,
        @Nullable UdpAddress group,
        int groupDevice) {

    static SocketsOfLink open(UdpAddress local, LinkInterface device, Transport transport, LinkParameters parameters)
            throws PosixException {
        MulticastParameters multicast = parameters.multicast();
        if (transport != Transport.UDP || multicast == null) {
            // knet cuts messages itself to what the path carries; udpu leaves that to the kernel
            UdpSocket only = UdpSocket.open(
                    local, transport == Transport.KNET ? Fragmentation.FORBIDDEN : Fragmentation.BY_KERNEL);
            return new SocketsOfLink(local, only, List.of(only), null, 0);
        }
        UdpAddress address = new UdpAddress(device.scoped(multicast.group()), local.port());
        MulticastGroup group = new MulticastGroup(address, local.ip(), device.index());
        UdpSocket ofGroup = group.openReceiver();
        UdpSocket ofNode = null;
        UdpSocket sender = null;
        try {
            ofNode = UdpSocket.open(local, Fragmentation.BY_KERNEL);
            sender = group.openSender(new UdpAddress(local.ip(), local.port() - 1), multicast.ttl());
            return new SocketsOfLink(local, sender, List.of(ofGroup, ofNode), address, device.index());
        } finally {
            if (sender == null) {
                ofGroup.close();
                if (ofNode != null) {
                    ofNode.close();
                }
            }
        }
    }

    /** Closes the sockets if it fails. */
    void setDscp(int dscp) throws PosixException {
        try {
            sender.setDscp(dscp);
            for (UdpSocket receiver : receivers) {
                receiver.setDscp(dscp);
            }
        } catch (PosixException e) {
            close();
            throw e;
        }
    }

    void close() {
        receivers.forEach(UdpSocket::close);
        if (!receivers.contains(sender)) {
            sender.close();
        }
    }
}
