package org.quorate.posix.file;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import org.quorate.posix.PosixException;
import org.quorate.posix.Syscall;
import org.quorate.posix.descriptor.DescriptorSyscalls;
import org.quorate.posix.libc.Libc;

/**
 * An exclusive flock(2) on a file, which is the kind of lock that pmxcfs takes (spec 60 §1.3). The file remains after
 * the lock is released.
 */
public final class ExclusiveFileLock implements AutoCloseable {
    private static final MethodHandle OPEN = Libc.variadic("open", 2, JAVA_INT, ADDRESS, JAVA_INT, JAVA_INT);
    private static final MethodHandle FLOCK = Libc.function("flock", JAVA_INT, JAVA_INT, JAVA_INT);
    private static final int O_RDWR_CREAT_APPEND_CLOEXEC = 0x2 | 0x40 | 0x400 | 0x80000;
    private static final int MODE = 0600;
    private static final int LOCK_EX_NB = 2 | 4;

    private final int fd;

    private ExclusiveFileLock(int fd) {
        this.fd = fd;
    }

    /**
     * Opens the file, creating it if it is missing, but does not lock it yet.
     *
     * @throws PosixException if the file cannot be opened
     */
    public static ExclusiveFileLock open(Path file) throws PosixException {
        int fd = Syscall.check("open " + file, (state, arena) -> {
            MemorySegment path = arena.allocateFrom(file.toString());
            return (int) OPEN.invokeExact(state, path, O_RDWR_CREAT_APPEND_CLOEXEC, MODE);
        });
        return new ExclusiveFileLock(fd);
    }

    /**
     * Takes the lock without waiting. Returns 0 or the error number, which is EAGAIN if another process holds the lock.
     */
    public int tryLock() {
        return Syscall.errno((state, _) -> (int) FLOCK.invokeExact(state, fd, LOCK_EX_NB));
    }

    /** Releases the lock and leaves the file in place. */
    @Override
    public void close() {
        DescriptorSyscalls.close(fd);
    }
}
