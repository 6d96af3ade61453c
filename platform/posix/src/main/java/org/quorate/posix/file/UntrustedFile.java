package org.quorate.posix.file;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;
import org.quorate.posix.Syscall;
import org.quorate.posix.descriptor.DescriptorSyscalls;
import org.quorate.posix.libc.ErrnoCapture;
import org.quorate.posix.libc.Libc;

/**
 * A file whose path another process has supplied, and which that process may change at any time. It is opened without
 * following a symbolic link and without creating or truncating anything. It is accessed with system calls instead of a
 * mapping, so nothing that its owner does can cause a memory fault here. The caller must check its {@link #status}
 * before using it.
 */
public final class UntrustedFile implements AutoCloseable {
    private static final MethodHandle OPEN = Libc.variadic("open", 2, JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle STATX =
            Libc.function("statx", JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT, JAVA_INT, ADDRESS);
    private static final MethodHandle PREAD =
            Libc.function("pread", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_LONG);
    private static final MethodHandle PWRITE =
            Libc.function("pwrite", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_LONG);

    private static final int O_RDWR_CLOEXEC = 0x2 | 0x80000;
    /** Prevents a FIFO or a device from blocking the open before its type has been checked. */
    private static final int O_NONBLOCK = 0x800;

    private static final int O_NOFOLLOW = System.getProperty("os.arch").equals("aarch64") ? 0x8000 : 0x20000;

    private static final int AT_EMPTY_PATH = 0x1000;
    private static final int STATX_BASIC_STATS = 0x7ff;
    private static final int STATX_BYTES = 256;
    private static final int STATX_LINKS = 16;
    private static final int STATX_UID = 20;
    private static final int STATX_MODE = 28;
    private static final int STATX_SIZE = 40;
    private static final int FILE_TYPE = 0xf000;
    private static final int REGULAR = 0x8000;

    private final String path;
    private final int fd;

    private UntrustedFile(String path, int fd) {
        this.path = path;
        this.fd = fd;
    }

    /**
     * The metadata of a file.
     *
     * @param isRegular whether it is a regular file, rather than a directory, a device or anything else
     * @param uid the owner's user ID, unsigned
     * @param links the number of hard links
     * @param bytes the length of the file
     */
    public record Status(boolean isRegular, int uid, int links, long bytes) {}

    /**
     * Opens the file for reading and writing.
     *
     * @throws PosixException if it cannot be opened, or if the last component of the path is a symbolic link (ELOOP)
     */
    public static UntrustedFile open(String path) throws PosixException {
        int flags = O_RDWR_CLOEXEC | O_NONBLOCK | O_NOFOLLOW;
        int fd = Syscall.check(
                "open " + path, (state, arena) -> (int) OPEN.invokeExact(state, arena.allocateFrom(path), flags));
        return new UntrustedFile(path, fd);
    }

    /** Returns the metadata of the open file, regardless of what its path refers to by now. */
    public Status status() throws PosixException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment status = arena.allocate(STATX_BYTES, 8);
            MemorySegment empty = arena.allocateFrom("");
            Syscall.check("statx " + path, (state, _) ->
                    (int) STATX.invokeExact(state, fd, empty, AT_EMPTY_PATH, STATX_BASIC_STATS, status));
            return new Status(
                    (status.get(JAVA_SHORT, STATX_MODE) & FILE_TYPE) == REGULAR,
                    status.get(JAVA_INT, STATX_UID),
                    status.get(JAVA_INT, STATX_LINKS),
                    status.get(JAVA_LONG, STATX_SIZE));
        }
    }

    /**
     * Reads from a position in the file.
     *
     * @return whether all requested bytes were read; if not, the content of the buffer is undefined
     */
    public boolean read(long position, byte[] buffer, int offset, int length) throws PosixException {
        ErrnoCapture state = ErrnoCapture.ofThread();
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment bytes = arena.allocate(Math.max(1, length));
            long read = (long) PREAD.invokeExact(state.segment(), fd, bytes, (long) length, position);
            if (read < 0) {
                throw new PosixException("pread " + path, state.errno());
            }
            MemorySegment.copy(bytes, JAVA_BYTE, 0, buffer, offset, (int) read);
            return read == length;
        } catch (PosixException e) {
            throw e;
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
    }

    /** Writes all of the bytes to a position of the file. */
    public void write(long position, byte[] bytes) throws PosixException {
        ErrnoCapture state = ErrnoCapture.ofThread();
        try (Arena arena = Arena.ofConfined()) {
            long written = (long) PWRITE.invokeExact(
                    state.segment(), fd, arena.allocateFrom(JAVA_BYTE, bytes), (long) bytes.length, position);
            if (written != bytes.length) {
                throw new PosixException("pwrite " + path, written < 0 ? state.errno() : Errno.ENOSPC);
            }
        } catch (PosixException e) {
            throw e;
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
    }

    @Override
    public void close() {
        DescriptorSyscalls.close(fd);
    }
}
