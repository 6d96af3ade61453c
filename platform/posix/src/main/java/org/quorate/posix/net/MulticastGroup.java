package org.quorate.posix.net;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import org.quorate.base.IpAddress;
import org.quorate.posix.PosixException;
import org.quorate.posix.descriptor.DescriptorSyscalls;

/**
 * A multicast group or a broadcast address, as seen from one interface of this machine.
 *
 * @param address the group's address, with the port on which all members listen
 * @param local the address of the interface
 * @param interfaceIndex the kernel's index of the interface; with IPv4, 0 selects the interface by {@code local}
 */
public record MulticastGroup(UdpAddress address, IpAddress local, int interfaceIndex) {
    private static final int SOL_SOCKET = 1;
    private static final int SO_REUSEADDR = 2;
    private static final int SO_BROADCAST = 6;
    private static final int IPPROTO_IP = 0;
    private static final int IP_MULTICAST_IF = 32;
    private static final int IP_MULTICAST_TTL = 33;
    private static final int IP_MULTICAST_LOOP = 34;
    private static final int IP_ADD_MEMBERSHIP = 35;
    private static final int IPPROTO_IPV6 = 41;
    private static final int IPV6_MULTICAST_IF = 17;
    private static final int IPV6_MULTICAST_HOPS = 18;
    private static final int IPV6_MULTICAST_LOOP = 19;
    private static final int IPV6_ADD_MEMBERSHIP = 20;

    /** Opens a socket that receives only what is sent to the group. Several such sockets may be open on one machine. */
    public UdpSocket openReceiver() throws PosixException {
        return UdpSocket.openForGroup(address, fd -> {
            DescriptorSyscalls.setOption(fd, SOL_SOCKET, SO_REUSEADDR, 1, "SO_REUSEADDR");
            if (isMulticast()) {
                join(fd);
            }
        });
    }

    /**
     * Opens a socket that sends to the group through the interface, and to individual hosts. Multicasts are not looped
     * back to this machine, but broadcasts are.
     *
     * @param from the source address of the datagrams
     * @param ttl the maximum number of hops for a multicast, 0 to 255
     */
    public UdpSocket openSender(UdpAddress from, int ttl) throws PosixException {
        return UdpSocket.openForGroup(from, fd -> {
            DescriptorSyscalls.setOption(fd, SOL_SOCKET, SO_REUSEADDR, 1, "SO_REUSEADDR");
            if (local.isV6()) {
                DescriptorSyscalls.setOption(fd, IPPROTO_IPV6, IPV6_MULTICAST_LOOP, 0, "IPV6_MULTICAST_LOOP");
                DescriptorSyscalls.setOption(fd, IPPROTO_IPV6, IPV6_MULTICAST_HOPS, ttl, "IPV6_MULTICAST_HOPS");
                DescriptorSyscalls.setOption(fd, IPPROTO_IPV6, IPV6_MULTICAST_IF, interfaceIndex, "IPV6_MULTICAST_IF");
                return;
            }
            DescriptorSyscalls.setOption(fd, SOL_SOCKET, SO_BROADCAST, 1, "SO_BROADCAST");
            DescriptorSyscalls.setOption(fd, IPPROTO_IP, IP_MULTICAST_LOOP, 0, "IP_MULTICAST_LOOP");
            DescriptorSyscalls.setOption(fd, IPPROTO_IP, IP_MULTICAST_TTL, ttl, "IP_MULTICAST_TTL");
            set(fd, IPPROTO_IP, IP_MULTICAST_IF, "IP_MULTICAST_IF", IpAddress.of("0.0.0.0"), local);
        });
    }

    private boolean isMulticast() {
        int first = address.ip().toBytes()[0] & 0xFF;
        return address.ip().isV6() ? first == 0xFF : first >> 4 == 0xE;
    }

    private void join(int fd) throws PosixException {
        if (local.isV6()) {
            set(fd, IPPROTO_IPV6, IPV6_ADD_MEMBERSHIP, "IPV6_ADD_MEMBERSHIP", address.ip());
        } else {
            set(fd, IPPROTO_IP, IP_ADD_MEMBERSHIP, "IP_ADD_MEMBERSHIP", address.ip(), local);
        }
    }

    /**
     * Sets an option whose value consists of addresses followed by an interface index (struct ip_mreqn or struct
     * ipv6_mreq).
     */
    private void set(int fd, int level, int option, String name, IpAddress... addresses) throws PosixException {
        try (Arena arena = Arena.ofConfined()) {
            int bytes = 0;
            for (IpAddress each : addresses) {
                bytes += each.toBytes().length;
            }
            MemorySegment value = arena.allocate(bytes + Integer.BYTES, Integer.BYTES);
            int at = 0;
            for (IpAddress each : addresses) {
                byte[] part = each.toBytes();
                MemorySegment.copy(part, 0, value, JAVA_BYTE, at, part.length);
                at += part.length;
            }
            value.set(JAVA_INT, at, interfaceIndex);
            int errno = DescriptorSyscalls.trySetOption(fd, level, option, value);
            if (errno != 0) {
                throw new PosixException("setsockopt " + name + " " + address, errno);
            }
        }
    }
}
