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
 * The sockets that a link needs: one, or three with the transport udp. Their ports and addresses are the same as
 * corosync's (spec 20 §8).
 *
 * @param local the address to which other hosts send unicasts
 * @param sender the sending socket, which also receives unless there is a group
 * @param receivers the receiving sockets in the order in which they are read, so that a multicast that was sent before
 *     a token is read before it
 * @param group the multicast group of the transport udp
 * @param groupDevice the index of the interface on which the group is received, or 0 without a group
 */
record LinkSocketSet(
        UdpAddress local,
        UdpSocket sender,
        List<UdpSocket> receivers,
        @Nullable UdpAddress group,
        int groupDevice) {

    static LinkSocketSet open(UdpAddress local, LinkInterface device, Transport transport, LinkParameters parameters)
            throws PosixException {
        MulticastParameters multicast = parameters.multicast();
        if (transport != Transport.UDP || multicast == null) {
            // knet fragments messages to the path MTU itself. udpu leaves that to the kernel.
            UdpSocket only = UdpSocket.open(
                    local, transport == Transport.KNET ? Fragmentation.FORBIDDEN : Fragmentation.BY_KERNEL);
            return new LinkSocketSet(local, only, List.of(only), null, 0);
        }
        UdpAddress address = new UdpAddress(device.scoped(multicast.group()), local.port());
        MulticastGroup group = new MulticastGroup(address, local.ip(), device.index());
        UdpSocket ofGroup = group.openReceiver();
        UdpSocket ofNode = null;
        UdpSocket sender = null;
        try {
            ofNode = UdpSocket.open(local, Fragmentation.BY_KERNEL);
            sender = group.openSender(new UdpAddress(local.ip(), local.port() - 1), multicast.ttl());
            return new LinkSocketSet(local, sender, List.of(ofGroup, ofNode), address, device.index());
        } finally {
            if (sender == null) {
                ofGroup.close();
                if (ofNode != null) {
                    ofNode.close();
                }
            }
        }
    }

    /** Sets the traffic class of all sockets, and closes them if that fails. */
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
