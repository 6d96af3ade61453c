package org.quorate.posix.file;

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

/** Wraps the system calls on paths whose error number matters, or that java.nio.file lacks. */
public final class FileSyscalls {
    private static final MethodHandle MKDTEMP = Libc.function("mkdtemp", ADDRESS, ADDRESS);
    private static final MethodHandle CHMOD = Libc.function("chmod", JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle CHOWN = Libc.function("chown", JAVA_INT, ADDRESS, JAVA_INT, JAVA_INT);
    private static final MethodHandle UNLINK = Libc.function("unlink", JAVA_INT, ADDRESS);
    private static final MethodHandle RMDIR = Libc.function("rmdir", JAVA_INT, ADDRESS);

    private static final MethodHandle OPEN = Libc.variadic("open", 2, JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle STATVFS = Libc.function("statvfs", JAVA_INT, ADDRESS, ADDRESS);

    // These are the size of struct statvfs and the offsets of f_files and f_ffree on 64-bit Linux.
    private static final int STATVFS_BYTES = 112;
    private static final int FILES = 40;
    private static final int FREE_FILES = 48;

    private static final int O_EXCL = 0x80;
    private static final int O_CLOEXEC = 0x80000;

    /** The inodes of a file system. The total is 0 if it has no such limit. */
    public record Inodes(long free, long total) {}

    private FileSyscalls() {}

    /** Counts the inodes of the file system that holds a path. */
    public static Inodes inodes(String path) throws PosixException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment result = arena.allocate(STATVFS_BYTES, Long.BYTES);
            Syscall.check("statvfs " + path, (state, _) ->
                    (int) STATVFS.invokeExact(state, arena.allocateFrom(path), result));
            return new Inodes(result.get(JAVA_LONG, FREE_FILES), result.get(JAVA_LONG, FILES));
        }
    }

    /**
     * Creates a new directory with mode 0700.
     *
     * @param template a path that ends with {@code XXXXXX}, which is replaced
     * @return the path of the directory
     */
    public static String makeTemporaryDirectory(String template) throws PosixException {
        ErrnoCapture state = ErrnoCapture.ofThread();
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment path = arena.allocateFrom(template);
            MemorySegment result = (MemorySegment) MKDTEMP.invokeExact(state.segment(), path);
            if (result.address() == 0) {
                throw new PosixException("mkdtemp " + template, state.errno());
            }
            return path.getString(0);
        } catch (PosixException e) {
            throw e;
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
    }

    /** Opens a block device exclusively, and closes it. That fails with EBUSY while a file system of any mount namespace has it. */
    public static void probeExclusively(String device) throws PosixException {
        DescriptorSyscalls.close(Syscall.check("open " + device, (state, arena) ->
                (int) OPEN.invokeExact(state, arena.allocateFrom(device), O_EXCL | O_CLOEXEC)));
    }

    /** Calls chmod(2). Returns 0 or the error number. */
    public static int changeMode(String path, int mode) {
        return Syscall.errno((state, arena) -> (int) CHMOD.invokeExact(state, arena.allocateFrom(path), mode));
    }

    /** Calls chown(2). Returns 0 or the error number. */
    public static int changeOwner(String path, int uid, int gid) {
        return Syscall.errno((state, arena) -> (int) CHOWN.invokeExact(state, arena.allocateFrom(path), uid, gid));
    }

    /** Removes a file; returns 0 or the error number. */
    public static int unlink(String path) {
        return Syscall.errno((state, arena) -> (int) UNLINK.invokeExact(state, arena.allocateFrom(path)));
    }

    /** Removes an empty directory; returns 0 or the error number. */
    public static int removeDirectory(String path) {
        return Syscall.errno((state, arena) -> (int) RMDIR.invokeExact(state, arena.allocateFrom(path)));
    }
}
