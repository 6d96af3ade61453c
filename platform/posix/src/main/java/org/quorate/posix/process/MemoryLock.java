package org.quorate.posix.process;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import org.quorate.posix.PosixException;
import org.quorate.posix.Syscall;
import org.quorate.posix.libc.Libc;

/** Locks the process in memory, so that swapping does not cause a token loss (spec 50 §2.4). */
public final class MemoryLock {
    private static final MethodHandle SETRLIMIT = Libc.function("setrlimit", JAVA_INT, JAVA_INT, ADDRESS);
    private static final MethodHandle GETRLIMIT = Libc.function("getrlimit", JAVA_INT, JAVA_INT, ADDRESS);
    private static final MethodHandle MLOCK = Libc.function("mlock", JAVA_INT, JAVA_LONG, JAVA_LONG);
    private static final MethodHandle MLOCKALL = Libc.function("mlockall", JAVA_INT, JAVA_INT);
    private static final MethodHandle MUNLOCKALL = Libc.function("munlockall", JAVA_INT);

    private static final int RLIMIT_MEMLOCK = 8;
    private static final long RLIM_INFINITY = -1L;
    private static final int MCL_CURRENT = 1;
    private static final int MCL_FUTURE = 2;
    private static final int MCL_ONFAULT = 4;

    private MemoryLock() {}

    /**
     * Ensures that RLIMIT_MEMLOCK does not limit this process. Without this, either the locking or later allocations
     * fail.
     *
     * @throws PosixException if the limit cannot be removed, and the process lacks CAP_IPC_LOCK, which overrides it
     */
    public static void unlimit() throws PosixException {
        try (Arena arena = Arena.ofConfined()) {
            limit(SETRLIMIT, arena.allocateFrom(JAVA_LONG, RLIM_INFINITY, RLIM_INFINITY));
        } catch (PosixException e) {
            if (!isExemptFromLimit()) {
                throw e;
            }
        }
    }

    /** Tries it with a limit of zero, because a user namespace shows a capability that does not count for this. */
    private static boolean isExemptFromLimit() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment before = arena.allocate(JAVA_LONG, 2);
            limit(GETRLIMIT, before);
            limit(SETRLIMIT, arena.allocateFrom(JAVA_LONG, 0, before.getAtIndex(JAVA_LONG, 1)));
            try {
                lock(before.address(), 1);
                return true;
            } finally {
                limit(SETRLIMIT, before);
            }
        } catch (PosixException refused) {
            return false;
        }
    }

    private static void limit(MethodHandle function, MemorySegment softAndHard) throws PosixException {
        Syscall.check("setrlimit RLIMIT_MEMLOCK", (state, _) ->
                (int) function.invokeExact(state, RLIMIT_MEMLOCK, softAndHard));
    }

    /** Reads a file and keeps it in the page cache until the process ends. */
    public static void lockFile(Path path) throws IOException {
        try (FileChannel file = FileChannel.open(path)) {
            MemorySegment mapping = file.map(FileChannel.MapMode.READ_ONLY, 0, file.size(), Arena.global());
            lock(mapping.address(), mapping.byteSize());
        }
    }

    /** Reads and locks all pages of a mapped range of addresses. */
    public static void lock(long address, long bytes) throws PosixException {
        Syscall.check("mlock", (state, _) -> (int) MLOCK.invokeExact(state, address, bytes));
    }

    /**
     * Locks each page when it is first touched. Pages are not locked earlier, because a JVM reserves far more memory
     * than it uses, and locking all of it would multiply the resident size.
     */
    public static void lockAll() throws PosixException {
        Syscall.check(
                "mlockall", (state, _) -> (int) MLOCKALL.invokeExact(state, MCL_CURRENT | MCL_FUTURE | MCL_ONFAULT));
    }

    public static void unlockAll() {
        int _ = Syscall.result((state, _) -> (int) MUNLOCKALL.invokeExact(state));
    }
}
