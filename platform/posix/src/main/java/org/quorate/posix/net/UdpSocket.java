package org.quorate.posix.net;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static org.quorate.posix.libc.NativeSocketLayouts.AF_INET;
import static org.quorate.posix.libc.NativeSocketLayouts.AF_INET6;
import static org.quorate.posix.libc.NativeSocketLayouts.NET_SHORT;
import static org.quorate.posix.libc.NativeSocketLayouts.SA_PORT;
import static org.quorate.posix.libc.NativeSocketLayouts.SIN6_BYTES;
import static org.quorate.posix.libc.NativeSocketLayouts.SOCK_DGRAM;
import static org.quorate.posix.libc.NativeSocketLayouts.SOCK_NONBLOCK;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.ArrayList;
import java.util.List;
import org.quorate.posix.PosixException;
import org.quorate.posix.Syscall;
import org.quorate.posix.descriptor.DescriptorSyscalls;
import org.quorate.posix.libc.Libc;

/**
 * A non-blocking UDP socket of a link, with knet's socket options (spec 10 §11.1). It is used for sending
 * ({@link UdpSendBatch}) and receiving ({@link UdpReceiveBatch}), and has an error queue ({@link SocketErrorQueue}).
 */
public final class UdpSocket implements AutoCloseable {
    /** The requested size of each of the two socket buffers, in bytes. */
    public static final int BUFFER_BYTES = 8 * 1024 * 1024;

    static final int SOL_UDP = 17;
    static final int UDP_SEGMENT = 103;
    static final int UDP_GRO = 104;

    private static final MethodHandle GETSOCKNAME = Libc.function("getsockname", JAVA_INT, JAVA_INT, ADDRESS, ADDRESS);

    private static final int SOL_SOCKET = 1;
    private static final int SO_PRIORITY = 12;
    private static final int SO_SNDBUFFORCE = 32;
    private static final int SO_RCVBUFFORCE = 33;
    private static final int IPPROTO_IP = 0;
    private static final int IP_TOS = 1;
    private static final int IP_MTU_DISCOVER = 10;
    private static final int IP_RECVERR = 11;
    private static final int IP_FREEBIND = 15;
    private static final int IPPROTO_IPV6 = 41;
    private static final int IPV6_MTU_DISCOVER = 23;
    private static final int IPV6_RECVERR = 25;
    private static final int IPV6_V6ONLY = 26;
    private static final int IPV6_DONTFRAG = 62;
    private static final int IPV6_TCLASS = 67;

    private static final int PRIORITY_INTERACTIVE = 6;
    private static final int TOS_LOW_DELAY = 0x10;
    /** Never sets DF, so that IPv4 routers may also fragment. */
    private static final int PMTUDISC_DONT = 0;
    /** Sets DF but ignores the cached path MTU, because knet discovers the MTU itself. */
    private static final int PMTUDISC_PROBE = 3;

    /** Determines what happens to a datagram that is larger than the path MTU. */
    public enum Fragmentation {
        /** The datagram is refused with EMSGSIZE, or dropped on the path with an entry in the error queue. */
        FORBIDDEN,
        /** The kernel fragments the datagram, and the receiver's kernel reassembles it. */
        BY_KERNEL
    }

    private final int fd;
    private final UdpAddress local;
    private final List<CappedSocketBuffer> cappedBuffers;
    private final Fragmentation fragmentation;
    private boolean segmentationOffload;

    private UdpSocket(
            int fd,
            UdpAddress local,
            Fragmentation fragmentation,
            List<CappedSocketBuffer> cappedBuffers,
            boolean segmentationOffload) {
        this.fd = fd;
        this.local = local;
        this.fragmentation = fragmentation;
        this.cappedBuffers = List.copyOf(cappedBuffers);
        this.segmentationOffload = segmentationOffload;
    }

    /**
     * Opens and binds a socket, using the kernel's offloads where they are available. The local address need not exist
     * yet.
     */
    public static UdpSocket open(UdpAddress local, Fragmentation fragmentation) throws PosixException {
        return open(local, fragmentation, true);
    }

    /**
     * Opens and binds a socket.
     *
     * @param offload false disables UDP_SEGMENT and UDP_GRO, for comparisons and for broken drivers
     */
    public static UdpSocket open(UdpAddress local, Fragmentation fragmentation, boolean offload) throws PosixException {
        return open(local, fragmentation, offload, fd -> {});
    }

    /** Opens a socket for a {@link MulticastGroup}. The kernel fragments its datagrams where necessary. */
    static UdpSocket openForGroup(UdpAddress local, SocketConfigurer socketConfigurer) throws PosixException {
        return open(local, Fragmentation.BY_KERNEL, true, socketConfigurer);
    }

    /** Sets options before the socket is bound. */
    @FunctionalInterface
    interface SocketConfigurer {
        void prepare(int fd) throws PosixException;
    }

    private static UdpSocket open(
            UdpAddress local, Fragmentation fragmentation, boolean offload, SocketConfigurer socketConfigurer)
            throws PosixException {
        boolean v6 = local.ip().isV6();
        int fd = DescriptorSyscalls.socket(v6 ? AF_INET6 : AF_INET, SOCK_DGRAM | SOCK_NONBLOCK, 0);
        boolean done = false;
        try {
            List<CappedSocketBuffer> capped = new ArrayList<>();
            sizeBuffer(fd, CappedSocketBuffer.SO_RCVBUF, SO_RCVBUFFORCE, capped);
            sizeBuffer(fd, CappedSocketBuffer.SO_SNDBUF, SO_SNDBUFFORCE, capped);
            DescriptorSyscalls.setOption(fd, SOL_SOCKET, SO_PRIORITY, PRIORITY_INTERACTIVE, "SO_PRIORITY");
            DescriptorSyscalls.setOption(fd, IPPROTO_IP, IP_TOS, TOS_LOW_DELAY, "IP_TOS");
            DescriptorSyscalls.setOption(fd, IPPROTO_IP, IP_FREEBIND, 1, "IP_FREEBIND");
            setFragmentation(fd, v6, fragmentation);
            if (v6) {
                DescriptorSyscalls.setOption(fd, IPPROTO_IPV6, IPV6_V6ONLY, 1, "IPV6_V6ONLY");
                DescriptorSyscalls.setOption(fd, IPPROTO_IPV6, IPV6_RECVERR, 1, "IPV6_RECVERR");
            } else {
                DescriptorSyscalls.setOption(fd, IPPROTO_IP, IP_RECVERR, 1, "IP_RECVERR");
            }
            socketConfigurer.prepare(fd);
            bind(fd, local);
            // Setting the default segment size to 0 changes nothing and shows whether the kernel supports the option.
            boolean segments = offload && DescriptorSyscalls.trySetOption(fd, SOL_UDP, UDP_SEGMENT, 0) == 0;
            if (offload) {
                // A kernel without UDP_GRO delivers each datagram by itself.
                int _ = DescriptorSyscalls.trySetOption(fd, SOL_UDP, UDP_GRO, 1);
            }
            UdpAddress bound = new UdpAddress(local.ip(), boundPort(fd));
            UdpSocket socket = new UdpSocket(fd, bound, fragmentation, capped, segments);
            done = true;
            return socket;
        } finally {
            if (!done) {
                DescriptorSyscalls.close(fd);
            }
        }
    }

    static void setFragmentation(int fd, boolean v6, Fragmentation fragmentation) throws PosixException {
        boolean forbidden = fragmentation == Fragmentation.FORBIDDEN;
        int discovery = forbidden ? PMTUDISC_PROBE : PMTUDISC_DONT;
        if (v6) {
            DescriptorSyscalls.setOption(fd, IPPROTO_IPV6, IPV6_MTU_DISCOVER, discovery, "IPV6_MTU_DISCOVER");
            DescriptorSyscalls.setOption(fd, IPPROTO_IPV6, IPV6_DONTFRAG, forbidden ? 1 : 0, "IPV6_DONTFRAG");
        } else {
            DescriptorSyscalls.setOption(fd, IPPROTO_IP, IP_MTU_DISCOVER, discovery, "IP_MTU_DISCOVER");
        }
    }

    /** Enlarges the receive buffer as far as this process is allowed to. */
    static void enlargeReceiveBuffer(int fd) throws PosixException {
        sizeBuffer(fd, CappedSocketBuffer.SO_RCVBUF, SO_RCVBUFFORCE, new ArrayList<>());
    }

    private static void sizeBuffer(int fd, int option, int forceOption, List<CappedSocketBuffer> capped)
            throws PosixException {
        String name = option == CappedSocketBuffer.SO_RCVBUF ? "SO_RCVBUF" : "SO_SNDBUF";
        DescriptorSyscalls.setOption(fd, SOL_SOCKET, option, BUFFER_BYTES, name);
        if (DescriptorSyscalls.getIntOption(fd, SOL_SOCKET, option, name) / 2 < BUFFER_BYTES) {
            // This needs CAP_NET_ADMIN. The result is checked below.
            int ignored = DescriptorSyscalls.trySetOption(fd, SOL_SOCKET, forceOption, BUFFER_BYTES);
        }
        int actual = DescriptorSyscalls.getIntOption(fd, SOL_SOCKET, option, name);
        if (actual < BUFFER_BYTES) {
            capped.add(new CappedSocketBuffer(option, BUFFER_BYTES, actual));
        }
    }

    private static void bind(int fd, UdpAddress local) throws PosixException {
        try (Arena arena = Arena.ofConfined()) {
            int errno = DescriptorSyscalls.bind(fd, local.sockaddr(arena), local.sockaddrLength());
            if (errno != 0) {
                throw new PosixException("bind " + local, errno);
            }
        }
    }

    private static int boundPort(int fd) throws PosixException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment name = arena.allocate(SIN6_BYTES, 8);
            MemorySegment length = arena.allocateFrom(JAVA_INT, SIN6_BYTES);
            Syscall.check("getsockname", (state, _) -> (int) GETSOCKNAME.invokeExact(state, fd, name, length));
            return name.get(NET_SHORT, SA_PORT) & 0xFFFF;
        }
    }

    /** Returns the descriptor to register with epoll. */
    public int fd() {
        return fd;
    }

    /** Returns the bound address, with the port that the kernel chose if port 0 was requested. */
    public UdpAddress local() {
        return local;
    }

    /**
     * Sets the traffic class of the datagrams sent from now on.
     *
     * @param dscp the DSCP value (RFC 2474), 0 to 63
     */
    public void setDscp(int dscp) throws PosixException {
        if (local.ip().isV6()) {
            DescriptorSyscalls.setOption(fd, IPPROTO_IPV6, IPV6_TCLASS, dscp << 2, "IPV6_TCLASS");
        } else {
            DescriptorSyscalls.setOption(fd, IPPROTO_IP, IP_TOS, dscp << 2, "IP_TOS");
        }
    }

    /**
     * Returns the buffers that stayed smaller than requested, even with the privileged option. The list is normally
     * empty.
     */
    public List<CappedSocketBuffer> cappedBuffers() {
        return cappedBuffers;
    }

    /**
     * Returns whether one call can send many datagrams of the same size (UDP_SEGMENT). It becomes false if a device
     * turns out not to support that.
     */
    public boolean segmentationOffload() {
        return segmentationOffload;
    }

    /**
     * Returns whether the kernel fragments, in which case EMSGSIZE means that a datagram is too large for UDP itself.
     */
    boolean isFragmenting() {
        return fragmentation == Fragmentation.BY_KERNEL;
    }

    void giveUpSegmentationOffload() {
        segmentationOffload = false;
    }

    @Override
    public void close() {
        DescriptorSyscalls.close(fd);
    }
}
