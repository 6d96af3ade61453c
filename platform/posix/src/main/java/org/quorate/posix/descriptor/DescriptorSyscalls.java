package org.quorate.posix.descriptor;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import org.quorate.posix.PosixException;
import org.quorate.posix.Syscall;
import org.quorate.posix.libc.ErrnoCapture;
import org.quorate.posix.libc.Libc;
import org.quorate.posix.libc.NativeSocketLayouts;

/** Wraps the system calls that are common to file descriptors and sockets of all kinds. */
public final class DescriptorSyscalls {
    private static final MethodHandle CLOSE = Libc.function("close", JAVA_INT, JAVA_INT);
    private static final MethodHandle SOCKET = Libc.function("socket", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT);
    private static final MethodHandle BIND = Libc.function("bind", JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle SETSOCKOPT =
            Libc.function("setsockopt", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle GETSOCKOPT =
            Libc.function("getsockopt", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, ADDRESS);
    private static final MethodHandle SENDTO =
            Libc.function("sendto", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT);

    private DescriptorSyscalls() {}

    /** Closes the descriptor. An error from close() is ignored, because nothing can be done about it. */
    public static void close(int fd) {
        try {
            int ignored = (int) CLOSE.invokeExact(ErrnoCapture.ofThread().segment(), fd);
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
    }

    /** Creates a close-on-exec socket. */
    public static int socket(int family, int type, int protocol) throws PosixException {
        int closingType = type | NativeSocketLayouts.SOCK_CLOEXEC;
        return Syscall.check("socket", (state, _) -> (int) SOCKET.invokeExact(state, family, closingType, protocol));
    }

    /** Binds a socket. Returns 0 or the error number. */
    public static int bind(int fd, MemorySegment address, int length) {
        return Syscall.errno((state, _) -> (int) BIND.invokeExact(state, fd, address, length));
    }

    /** Sets an integer option. Returns 0 or the error number. */
    public static int trySetOption(int fd, int level, int option, int value) {
        try (Arena arena = Arena.ofConfined()) {
            return trySetOption(fd, level, option, arena.allocateFrom(JAVA_INT, value));
        }
    }

    /** Sets an option of any size; returns 0 or the error number. */
    public static int trySetOption(int fd, int level, int option, MemorySegment value) {
        int length = (int) value.byteSize();
        return Syscall.errno((state, _) -> (int) SETSOCKOPT.invokeExact(state, fd, level, option, value, length));
    }

    public static void setOption(int fd, int level, int option, int value, String name) throws PosixException {
        int errno = trySetOption(fd, level, option, value);
        if (errno != 0) {
            throw new PosixException("setsockopt " + name + "=" + value, errno);
        }
    }

    /** Reads an option of any size into {@code value}. */
    public static void getOption(int fd, int level, int option, MemorySegment value, String name)
            throws PosixException {
        Syscall.check("getsockopt " + name, (state, arena) -> {
            MemorySegment length = arena.allocateFrom(JAVA_INT, (int) value.byteSize());
            return (int) GETSOCKOPT.invokeExact(state, fd, level, option, value, length);
        });
    }

    public static int getIntOption(int fd, int level, int option, String name) throws PosixException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment value = arena.allocate(JAVA_INT);
            getOption(fd, level, option, value, name);
            return value.get(JAVA_INT, 0);
        }
    }

    /** Sends to an address without waiting; returns the bytes sent or the negated error number. */
    public static long sendTo(int fd, MemorySegment data, int flags, MemorySegment address, int addressLength) {
        ErrnoCapture state = ErrnoCapture.ofThread();
        try {
            long sent = (long)
                    SENDTO.invokeExact(state.segment(), fd, data, data.byteSize(), flags, address, addressLength);
            return sent >= 0 ? sent : -state.errno();
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
    }
}
