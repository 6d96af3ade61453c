package org.quorate.management.spi;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.posix.net.InterfaceAddress;

/** The names, addresses and UDP sockets of a machine. */
public interface NetworkAccess {
    /** A bound UDP socket. */
    interface UdpSocket extends AutoCloseable {
        int port();

        void send(byte[] datagram, IpAddress to, int port) throws IOException;

        /** Returns the next datagram, or null if none arrives in time. A timeout below 1 ms returns null at once. */
        byte @Nullable [] receive(Duration timeout) throws IOException;

        @Override
        void close();
    }

    /** Returns the kernel's host name without its domain. */
    String shortHostName() throws IOException;

    /** Returns nothing if the name is unknown. */
    List<IpAddress> resolve(String name);

    List<InterfaceAddress> interfaces() throws IOException;

    /** Returns the ids of the containers whose monitors listen on their command sockets. */
    Set<String> runningContainers() throws IOException;

    /**
     * Returns the MAC addresses of the machines that answer for an address on the interface of {@code link}.
     *
     * @throws IOException if silence would prove nothing on that interface
     */
    Set<String> ownersOf(IpAddress address, InterfaceAddress link) throws IOException;

    /** Binds to an address of this machine. Port 0 means any free port. */
    UdpSocket bind(IpAddress address, int port) throws IOException;
}
