package org.quorate.posix.local;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import org.jspecify.annotations.Nullable;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;
import org.quorate.posix.Syscall;
import org.quorate.posix.descriptor.DescriptorSyscalls;
import org.quorate.posix.libc.ErrnoCapture;
import org.quorate.posix.libc.Libc;
import org.quorate.posix.libc.NativeSocketLayouts;

/** A non-blocking, listening Unix socket. */
public final class UnixListener implements AutoCloseable {
    private static final MethodHandle LISTEN = Libc.function("listen", JAVA_INT, JAVA_INT, JAVA_INT);
    private static final MethodHandle ACCEPT4 =
            Libc.function("accept4", JAVA_INT, JAVA_INT, ADDRESS, ADDRESS, JAVA_INT);
    private static final int FLAGS = NativeSocketLayouts.SOCK_NONBLOCK | NativeSocketLayouts.SOCK_CLOEXEC;

    private final int fd;

    private UnixListener(int fd) {
        this.fd = fd;
    }

    /**
     * Binds and listens. The caller must remove an existing socket file beforehand, and this socket's file after
     * closing it.
     *
     * @param passCredentials whether to set SO_PASSCRED, which accepted sockets inherit, so that the first message
     *     already carries credentials
     */
    public static UnixListener listen(UnixAddress address, int backlog, boolean passCredentials) throws PosixException {
        int fd = DescriptorSyscalls.socket(
                UnixSocket.AF_UNIX, NativeSocketLayouts.SOCK_STREAM | NativeSocketLayouts.SOCK_NONBLOCK, 0);
        boolean done = false;
        try (Arena arena = Arena.ofConfined()) {
            int errno = DescriptorSyscalls.bind(fd, address.sockaddr(arena), address.sockaddrLength());
            if (errno != 0) {
                throw new PosixException("bind " + address, errno);
            }
            if (passCredentials) {
                UnixSocket.passCredentials(fd, true);
            }
            listen(fd, backlog, address);
            done = true;
            return new UnixListener(fd);
        } finally {
            if (!done) {
                DescriptorSyscalls.close(fd);
            }
        }
    }

    private static void listen(int fd, int backlog, UnixAddress address) throws PosixException {
        Syscall.check("listen " + address, (state, _) -> (int) LISTEN.invokeExact(state, fd, backlog));
    }

    /** Returns the descriptor to register with epoll. */
    public int fd() {
        return fd;
    }

    /**
     * Returns the next connection, or {@code null} if none is waiting. After EMFILE, the connection stays in the
     * backlog.
     */
    public @Nullable UnixSocket accept() throws PosixException {
        ErrnoCapture state = ErrnoCapture.ofThread();
        int accepted;
        try {
            accepted = (int) ACCEPT4.invokeExact(state.segment(), fd, MemorySegment.NULL, MemorySegment.NULL, FLAGS);
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
        if (accepted >= 0) {
            return new UnixSocket(accepted);
        }
        int errno = state.errno();
        if (errno == Errno.EAGAIN || errno == Errno.EINTR || errno == Errno.ECONNABORTED) {
            return null;
        }
        throw new PosixException("accept", errno);
    }

    @Override
    public void close() {
        DescriptorSyscalls.close(fd);
    }
}
