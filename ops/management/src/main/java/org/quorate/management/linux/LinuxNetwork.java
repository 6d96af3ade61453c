package org.quorate.management.linux;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.host.AddressResolution;
import org.quorate.host.HostName;
import org.quorate.host.LxcContainers;
import org.quorate.management.spi.NetworkAccess;
import org.quorate.posix.net.InterfaceAddress;
import org.quorate.posix.net.NameResolver;
import org.quorate.posix.net.NetworkInterfaces;

/** The network of this machine. */
public final class LinuxNetwork implements NetworkAccess {
    private static final int MAX_DATAGRAM_BYTES = 65535;

    LinuxNetwork() {}

    @Override
    public String shortHostName() throws IOException {
        return HostName.shortName();
    }

    @Override
    public List<IpAddress> resolve(String name) {
        return NameResolver.resolve(name);
    }

    @Override
    public List<InterfaceAddress> interfaces() throws IOException {
        return NetworkInterfaces.addresses();
    }

    @Override
    public Set<String> runningContainers() throws IOException {
        return LxcContainers.running();
    }

    @Override
    public Set<String> ownersOf(IpAddress address, InterfaceAddress link) throws IOException {
        return AddressResolution.ownersOf(address, link.device());
    }

    @Override
    public UdpSocket bind(IpAddress address, int port) throws IOException {
        return new BoundSocket(new DatagramSocket(port, inet(address)));
    }

    /** Converts an address for the JDK's sockets, with its scope. */
    public static InetAddress inet(IpAddress address) {
        try {
            return address.scopeId() == 0
                    ? InetAddress.getByAddress(address.toBytes())
                    : Inet6Address.getByAddress(null, address.toBytes(), address.scopeId());
        } catch (UnknownHostException wrongLength) {
            throw new IllegalArgumentException(wrongLength);
        }
    }

    private record BoundSocket(DatagramSocket socket) implements UdpSocket {
        @Override
        public int port() {
            return socket.getLocalPort();
        }

        @Override
        public void send(byte[] datagram, IpAddress to, int port) throws IOException {
            socket.send(new DatagramPacket(datagram, datagram.length, inet(to), port));
        }

        @Override
        public byte @Nullable [] receive(Duration timeout) throws IOException {
            if (timeout.toMillis() <= 0) {
                return null;
            }
            DatagramPacket packet = new DatagramPacket(new byte[MAX_DATAGRAM_BYTES], MAX_DATAGRAM_BYTES);
            socket.setSoTimeout((int) timeout.toMillis());
            try {
                socket.receive(packet);
                return Arrays.copyOf(packet.getData(), packet.getLength());
            } catch (SocketTimeoutException over) {
                return null;
            }
        }

        @Override
        public void close() {
            socket.close();
        }
    }
}
