package org.quorate.posix.local;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.Objects;
import java.util.function.Consumer;
import org.quorate.posix.PosixException;
import org.quorate.posix.Syscall;
import org.quorate.posix.descriptor.DescriptorSyscalls;
import org.quorate.posix.libc.ErrnoCapture;
import org.quorate.posix.libc.Libc;
import org.quorate.posix.libc.NativeSocketLayouts;

/** A non-blocking, connected Unix socket. */
public final class UnixSocket implements AutoCloseable {
    static final int AF_UNIX = 1;
    private static final int SOL_SOCKET = 1;
    private static final int SO_PASSCRED = 16;
    private static final int SO_PEERCRED = 17;
    private static final int FLAGS = NativeSocketLayouts.MSG_DONTWAIT | NativeSocketLayouts.MSG_NOSIGNAL;

    private static final MethodHandle CONNECT = Libc.function("connect", JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle SHUTDOWN = Libc.function("shutdown", JAVA_INT, JAVA_INT, JAVA_INT);
    // These calls never block, so they may read and write Java arrays in place.
    private static final FunctionDescriptor TRANSFER =
            FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT);
    private static final MethodHandle SEND = Libc.quickOnArrays("send", TRANSFER);
    private static final MethodHandle RECV = Libc.quickOnArrays("recv", TRANSFER);

    private static final MethodHandle SEND_NATIVE =
            Libc.function("send", JAVA_LONG, JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT);
    private static final MethodHandle RECV_NATIVE =
            Libc.function("recv", JAVA_LONG, JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT);
    private static final MethodHandle RECVMSG = Libc.function("recvmsg", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle IOCTL = Libc.variadic("ioctl", 2, JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS);
    private static final long SIOCOUTQ = 0x5411;
    private static final int SCM_CREDENTIALS = 2;
    private static final int SO_SNDBUF = 7;
    private static final int SO_RCVBUF = 8;
    private static final int CONTROL_BYTES = 64;
    private static final int MSG_PEEK = 2;

    private static final long SCRATCH_BYTES = 4096;
    private static final long ZEROS = Arena.global().allocate(SCRATCH_BYTES).address();
    /** Nothing reads this memory, so all threads may receive into it. */
    private static final long DISCARDED = Arena.global().allocate(SCRATCH_BYTES).address();

    private final int fd;

    UnixSocket(int fd) {
        this.fd = fd;
    }

    /** Creates a non-blocking datagram socket that is bound to the address. {@link #connectTo} sets its peer. */
    public static UnixSocket bindDatagram(UnixAddress address) throws PosixException {
        int fd = DescriptorSyscalls.socket(
                AF_UNIX, NativeSocketLayouts.SOCK_DGRAM | NativeSocketLayouts.SOCK_NONBLOCK, 0);
        try (Arena arena = Arena.ofConfined()) {
            int errno = DescriptorSyscalls.bind(fd, address.sockaddr(arena), address.sockaddrLength());
            if (errno != 0) {
                DescriptorSyscalls.close(fd);
                throw new PosixException("bind " + address, errno);
            }
        }
        return new UnixSocket(fd);
    }

    /**
     * Sets the peer of a datagram socket. Returns 0 or the error number, which is ECONNREFUSED while the peer does not
     * exist.
     */
    public int connectTo(UnixAddress address) {
        return Syscall.errno((state, arena) ->
                (int) CONNECT.invokeExact(state, fd, address.sockaddr(arena), address.sockaddrLength()));
    }

    /** Enlarges both buffers to at least this many bytes, as far as the kernel's limits allow. */
    public void growBuffers(int bytes) throws PosixException {
        for (int option : new int[] {SO_SNDBUF, SO_RCVBUF}) {
            String name = option == SO_SNDBUF ? "SO_SNDBUF" : "SO_RCVBUF";
            if (DescriptorSyscalls.getIntOption(fd, SOL_SOCKET, option, name) <= bytes) {
                DescriptorSyscalls.setOption(fd, SOL_SOCKET, option, bytes, name);
            }
        }
    }

    /** Connects a stream socket to a listener. It fails with EAGAIN if the listener's backlog is full. */
    public static UnixSocket connect(UnixAddress address) throws PosixException {
        UnixSocket socket = new UnixSocket(DescriptorSyscalls.socket(
                AF_UNIX, NativeSocketLayouts.SOCK_STREAM | NativeSocketLayouts.SOCK_NONBLOCK, 0));
        int errno = socket.connectTo(address);
        if (errno != 0) {
            socket.close();
            throw new PosixException("connect " + address, errno);
        }
        return socket;
    }

    /** Returns the descriptor to register with epoll. */
    public int fd() {
        return fd;
    }

    /**
     * Reads the available bytes without blocking.
     *
     * @return the number of bytes read, 0 if the peer has closed the connection, or a negated errno: EAGAIN if nothing
     *     is available
     */
    public int read(byte[] buffer, int offset, int length) {
        return transfer(RECV, buffer, offset, length);
    }

    /**
     * Writes as many bytes as fit, without blocking and without SIGPIPE.
     *
     * @return the number of bytes written, or a negated errno: EAGAIN if nothing fits, EPIPE if the peer has
     *     disconnected
     */
    public int write(byte[] buffer, int offset, int length) {
        return transfer(SEND, buffer, offset, length);
    }

    /** Writes up to {@code count} zeros, and at most 4096, with the result of {@link #write} but at less cost. */
    public int writeZeros(int count) {
        ErrnoCapture state = ErrnoCapture.ofThread();
        try {
            long result = (long)
                    SEND_NATIVE.invokeExact(state.segment(), fd, ZEROS, Math.clamp(count, 0, SCRATCH_BYTES), FLAGS);
            return result >= 0 ? (int) result : -state.errno();
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
    }

    /** Discards up to {@code count} bytes, and at most 4096, with the result of {@link #read} but at less cost. */
    public int skip(int count) {
        ErrnoCapture state = ErrnoCapture.ofThread();
        try {
            long result = (long)
                    RECV_NATIVE.invokeExact(state.segment(), fd, DISCARDED, Math.clamp(count, 0, SCRATCH_BYTES), FLAGS);
            return result >= 0 ? (int) result : -state.errno();
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
    }

    /** Reads like {@link #read}, but does not consume the bytes. */
    public int peek(byte[] buffer, int offset, int length) {
        return transfer(RECV, buffer, offset, length, FLAGS | MSG_PEEK);
    }

    /**
     * Reads like {@link #read}, and also receives the IDs that the kernel attached because of
     * {@link #passCredentials(boolean)}. These are the sender's <em>real</em> IDs, unlike those of
     * {@link #peerCredentials}.
     *
     * @param credentials receives the IDs; it is not called if none are attached
     */
    public int readWithCredentials(byte[] buffer, int offset, int length, Consumer<PeerCredentials> credentials) {
        Objects.checkFromIndexSize(offset, length, buffer.length);
        ErrnoCapture state = ErrnoCapture.ofThread();
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment data = arena.allocate(Math.max(1, length));
            MemorySegment vector = arena.allocate(NativeSocketLayouts.IOVEC_BYTES, 8);
            vector.set(ADDRESS, NativeSocketLayouts.IOV_BASE, data);
            vector.set(JAVA_LONG, NativeSocketLayouts.IOV_LEN, length);
            MemorySegment control = arena.allocate(CONTROL_BYTES, 8);
            MemorySegment header = arena.allocate(NativeSocketLayouts.MSGHDR_BYTES, 8);
            header.set(ADDRESS, NativeSocketLayouts.MSG_IOV, vector);
            header.set(JAVA_LONG, NativeSocketLayouts.MSG_IOVLEN, 1);
            header.set(ADDRESS, NativeSocketLayouts.MSG_CONTROL, control);
            header.set(JAVA_LONG, NativeSocketLayouts.MSG_CONTROLLEN, CONTROL_BYTES);
            long result = (long) RECVMSG.invokeExact(state.segment(), fd, header, FLAGS);
            if (result < 0) {
                return -state.errno();
            }
            MemorySegment.copy(data, ValueLayout.JAVA_BYTE, 0, buffer, offset, (int) result);
            long controlBytes = Math.min(CONTROL_BYTES, header.get(JAVA_LONG, NativeSocketLayouts.MSG_CONTROLLEN));
            long at = NativeSocketLayouts.findControl(control, 0, controlBytes, SOL_SOCKET, SCM_CREDENTIALS);
            if (at >= 0) {
                long ids = at + NativeSocketLayouts.CMSG_DATA;
                credentials.accept(new PeerCredentials(
                        control.get(JAVA_INT, ids), control.get(JAVA_INT, ids + 4), control.get(JAVA_INT, ids + 8)));
            }
            return (int) result;
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
    }

    private int transfer(MethodHandle function, byte[] buffer, int offset, int length) {
        return transfer(function, buffer, offset, length, FLAGS);
    }

    private int transfer(MethodHandle function, byte[] buffer, int offset, int length, int flags) {
        Objects.checkFromIndexSize(offset, length, buffer.length);
        ErrnoCapture state = ErrnoCapture.ofThread();
        MemorySegment bytes = MemorySegment.ofArray(buffer).asSlice(offset, length);
        try {
            long result = (long) function.invokeExact(state.segment(), fd, bytes, (long) length, flags);
            return result >= 0 ? (int) result : -state.errno();
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
    }

    /** Returns whether the peer has read all that was written, which it cannot before it has accepted the connection. */
    public boolean isDrained() throws PosixException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment unread = arena.allocate(JAVA_INT);
            Syscall.check("SIOCOUTQ", (state, _) -> (int) IOCTL.invokeExact(state, fd, SIOCOUTQ, unread));
            return unread.get(JAVA_INT, 0) == 0;
        }
    }

    public PeerCredentials peerCredentials() throws PosixException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment ucred = arena.allocate(12, 4);
            DescriptorSyscalls.getOption(fd, SOL_SOCKET, SO_PEERCRED, ucred, "SO_PEERCRED");
            return new PeerCredentials(ucred.get(JAVA_INT, 0), ucred.get(JAVA_INT, 4), ucred.get(JAVA_INT, 8));
        }
    }

    /** Sets whether the kernel attaches the sender's credentials to incoming data (SO_PASSCRED). */
    public void passCredentials(boolean on) throws PosixException {
        passCredentials(fd, on);
    }

    static void passCredentials(int fd, boolean on) throws PosixException {
        DescriptorSyscalls.setOption(fd, SOL_SOCKET, SO_PASSCRED, on ? 1 : 0, "SO_PASSCRED");
    }

    /** Shuts down both directions immediately, for every process that shares the socket. */
    public void shutdown() {
        try {
            int ignored = (int) SHUTDOWN.invokeExact(ErrnoCapture.ofThread().segment(), fd, 2);
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
    }

    @Override
    public void close() {
        DescriptorSyscalls.close(fd);
    }
}
