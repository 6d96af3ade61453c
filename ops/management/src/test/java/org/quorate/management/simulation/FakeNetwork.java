package org.quorate.management.simulation;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.config.CryptoParameters;
import org.quorate.knet.crypto.CryptoOverhead;
import org.quorate.knet.crypto.PacketProtection;
import org.quorate.knet.packet.PmtudPacket;
import org.quorate.management.spi.NetworkAccess;
import org.quorate.posix.net.InterfaceAddress;

/** The network of a simulated machine. Datagrams arrive at once, and a running corosync answers the MTU probes of listed nodes. */
record FakeNetwork(FakeNode node, Object process) implements NetworkAccess {
    private static final int MTU = 1500;
    private static final int MARGIN = 16;

    @Override
    public String shortHostName() {
        return node.hostName;
    }

    @Override
    public List<IpAddress> resolve(String name) {
        return node.cluster.resolve(name);
    }

    @Override
    public List<InterfaceAddress> interfaces() {
        return node.addresses.stream()
                .map(address -> new InterfaceAddress("eth0", 2, address, 24, MTU, true, false))
                .toList();
    }

    @Override
    public Set<String> runningContainers() {
        return node.containers;
    }

    @Override
    public Set<String> ownersOf(IpAddress address, InterfaceAddress link) throws IOException {
        throw new IOException("the simulated network has no ARP");
    }

    @Override
    public UdpSocket bind(IpAddress address, int port) throws IOException {
        if (!node.addresses.contains(address)
                || (port != 0
                        && (node.corosync != null
                                || node.sockets.stream().anyMatch(socket -> socket.isAt(address, port))))) {
            throw new IOException("cannot bind");
        }
        Socket socket = new Socket(node, process, address, port, new ArrayDeque<>());
        node.sockets.add(socket);
        return socket;
    }

    record Socket(FakeNode node, Object process, IpAddress address, int port, Deque<byte[]> inbox)
            implements UdpSocket {
        boolean isAt(IpAddress wanted, int wantedPort) {
            return address.equals(wanted) && port == wantedPort;
        }

        @Override
        public void send(byte[] datagram, IpAddress to, int toPort) {
            FakeNode target = node.cluster.reachable(to.toString());
            if (target != null && target.corosync != null) {
                answerProbe(target.corosync, datagram);
            } else if (target != null) {
                target.sockets.stream()
                        .filter(socket -> socket.isAt(to, toPort))
                        .forEach(socket -> socket.inbox.add(datagram));
            }
        }

        private void answerProbe(FakeCorosync corosync, byte[] datagram) {
            CryptoParameters crypto = corosync.cluster().knet().crypto();
            PacketProtection protection = corosync.protection();
            int salt = CryptoOverhead.of(crypto).saltBytes();
            byte[] clear = new byte[MTU + MARGIN];
            PmtudPacket probe = new PmtudPacket();
            if (probe.decode(clear, salt, protection.open(datagram, 0, datagram.length, clear))
                    && corosync.cluster().members().stream()
                            .anyMatch(member -> member.address(probe.link()).equals(Optional.of(address)))) {
                byte[] reply = new byte[MTU];
                PmtudPacket.encodeReply(reply, MARGIN, corosync.id, clear, salt);
                byte[] wire = new byte[MTU];
                inbox.add(Arrays.copyOf(wire, protection.seal(reply, MARGIN, PmtudPacket.HEADER_BYTES, wire, 0)));
            }
        }

        @Override
        public byte @Nullable [] receive(Duration timeout) {
            return inbox.poll();
        }

        @Override
        public void close() {
            node.sockets.remove(this);
        }
    }
}
