package org.quorate.posix.process;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import org.quorate.posix.PosixException;
import org.quorate.posix.libc.ErrnoCapture;
import org.quorate.posix.libc.Libc;

/** Locks the process in memory, so that swapping does not cause a token loss (spec 50 §2.4). */
public final class MemoryLock {
    private static final MethodHandle SETRLIMIT = Libc.function("setrlimit", JAVA_INT, JAVA_INT, ADDRESS);
    private static final MethodHandle MLOCKALL = Libc.function("mlockall", JAVA_INT, JAVA_INT);
    private static final MethodHandle MUNLOCKALL = Libc.function("munlockall", JAVA_INT);

    private static final int RLIMIT_MEMLOCK = 8;
    private static final long RLIM_INFINITY = -1L;
    private static final int MCL_CURRENT = 1;
    private static final int MCL_FUTURE = 2;
    private static final int MCL_ONFAULT = 4;

    private MemoryLock() {}

    /** Removes the RLIMIT_MEMLOCK limit. Without this, either the locking or later allocations fail. */
    public static void unlimit() throws PosixException {
        ErrnoCapture state = ErrnoCapture.ofThread();
        int result;
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment limit = arena.allocateFrom(JAVA_LONG, RLIM_INFINITY, RLIM_INFINITY);
            result = (int) SETRLIMIT.invokeExact(state.segment(), RLIMIT_MEMLOCK, limit);
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
        if (result != 0) {
            throw new PosixException("setrlimit RLIMIT_MEMLOCK", state.errno());
        }
    }

    /**
     * Locks each page when it is first touched. Pages are not locked earlier, because a JVM reserves far more memory
     * than it uses, and locking all of it would multiply the resident size.
     */
    public static void lockAll() throws PosixException {
        ErrnoCapture state = ErrnoCapture.ofThread();
        int result;
        try {
            result = (int) MLOCKALL.invokeExact(state.segment(), MCL_CURRENT | MCL_FUTURE | MCL_ONFAULT);
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
        if (result != 0) {
            throw new PosixException("mlockall", state.errno());
        }
    }

    public static void unlockAll() {
        try {
            int ignored = (int) MUNLOCKALL.invokeExact(ErrnoCapture.ofThread().segment());
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
    }
}
