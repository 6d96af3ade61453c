package org.quorate.posix.memory;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import org.quorate.posix.PosixException;
import org.quorate.posix.Syscall;
import org.quorate.posix.descriptor.DescriptorSyscalls;
import org.quorate.posix.libc.ErrnoCapture;
import org.quorate.posix.libc.Libc;

/**
 * Maps files read-write to share them with other processes. The descriptor is closed immediately, and the mapping lives
 * as long as its arena.
 *
 * <p>Any process that may write the file may also truncate it. Accessing the truncated part then throws
 * {@link InternalError}, possibly a few instructions late; see {@link #settle}.
 */
public final class SharedMemory {
    private static final MethodHandle OPEN = Libc.variadic("open", 2, JAVA_INT, ADDRESS, JAVA_INT, JAVA_INT);
    private static final MethodHandle FTRUNCATE = Libc.function("ftruncate", JAVA_INT, JAVA_INT, JAVA_LONG);
    private static final MethodHandle POSIX_FALLOCATE =
            Libc.function("posix_fallocate", JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG);
    private static final MethodHandle FCHOWN = Libc.function("fchown", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT);
    private static final MethodHandle MMAP =
            Libc.function("mmap", ADDRESS, ADDRESS, JAVA_LONG, JAVA_INT, JAVA_INT, JAVA_INT, JAVA_LONG);
    private static final MethodHandle MUNMAP = Libc.function("munmap", JAVA_INT, ADDRESS, JAVA_LONG);
    private static final MethodHandle SYSCONF = Libc.function("sysconf", JAVA_LONG, JAVA_INT);

    private static final int O_RDWR_CLOEXEC = 0x2 | 0x80000;
    private static final int O_CREAT_EXCL = 0x40 | 0x80;
    private static final int MODE = 0600;
    private static final int PROT_READ_WRITE = 3;
    private static final int MAP_SHARED = 1;
    private static final int SC_PAGESIZE = 30;

    private static final int SETTLING_CALLS = 4;

    private SharedMemory() {}

    /** Returns the page size in bytes: 4 KiB on x86-64, and 4, 16 or 64 KiB on aarch64. */
    public static int pageBytes() {
        return Syscall.result((state, _) -> (int) (long) SYSCONF.invokeExact(state, SC_PAGESIZE));
    }

    /**
     * Creates and maps a zero-filled file, which must not exist yet. Its memory is preallocated, and only its owner may
     * read and write it.
     *
     * @param uid the new owner; if changing the owner is not permitted, this process's user keeps the file
     */
    public static MemorySegment create(String path, long bytes, int uid, int gid, Arena arena) throws PosixException {
        int fd = open(path, O_RDWR_CLOEXEC | O_CREAT_EXCL);
        try {
            truncate(path, fd, bytes);
            // Without preallocation, the first access would fault if the file system is full.
            int errno = Syscall.result((state, _) -> (int) POSIX_FALLOCATE.invokeExact(state, fd, 0L, bytes));
            if (errno != 0) {
                throw new PosixException("posix_fallocate " + path, errno);
            }
            int _ = Syscall.result((state, _) -> (int) FCHOWN.invokeExact(state, fd, uid, gid));
            return map(path, fd, bytes, arena);
        } finally {
            DescriptorSyscalls.close(fd);
        }
    }

    /** Maps an existing file after setting its length. */
    public static MemorySegment open(String path, long bytes, Arena arena) throws PosixException {
        int fd = open(path, O_RDWR_CLOEXEC);
        try {
            truncate(path, fd, bytes);
            return map(path, fd, bytes, arena);
        } finally {
            DescriptorSyscalls.close(fd);
        }
    }

    private static int open(String path, int flags) throws PosixException {
        return Syscall.check(
                "open " + path, (state, arena) -> (int) OPEN.invokeExact(state, arena.allocateFrom(path), flags, MODE));
    }

    private static void truncate(String path, int fd, long bytes) throws PosixException {
        Syscall.check("ftruncate " + path, (state, _) -> (int) FTRUNCATE.invokeExact(state, fd, bytes));
    }

    private static MemorySegment map(String path, int fd, long bytes, Arena arena) throws PosixException {
        ErrnoCapture state = ErrnoCapture.ofThread();
        MemorySegment address;
        try {
            address = (MemorySegment)
                    MMAP.invokeExact(state.segment(), MemorySegment.NULL, bytes, PROT_READ_WRITE, MAP_SHARED, fd, 0L);
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
        if (address.address() == -1L) {
            throw new PosixException("mmap " + path, state.errno());
        }
        return address.reinterpret(bytes, arena, SharedMemory::unmap);
    }

    private static void unmap(MemorySegment mapping) {
        int _ = Syscall.result((state, _) -> (int) MUNMAP.invokeExact(state, mapping, mapping.byteSize()));
    }

    /**
     * Forces a pending {@link InternalError} from a truncated mapping to be thrown. Call this last inside the
     * {@code try} that catches it. Compiled code raises the error at the next safepoint poll, which may come long after
     * the access; the return from a method that cannot be inlined is such a poll.
     */
    public static void settle() {
        if (poll(SETTLING_CALLS) != 0) {
            throw new AssertionError("poll() must return 0");
        }
    }

    // Compilers inline recursion one level deep at most, so real calls and their return polls remain.
    private static int poll(int calls) {
        return calls == 0 ? 0 : poll(calls - 1);
    }
}
