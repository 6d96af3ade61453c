package org.quorate.posix.process;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import org.quorate.posix.libc.ErrnoCapture;
import org.quorate.posix.libc.Libc;

/** Counts the page faults for which this process had to wait for a disk, whether for code or for swapped memory. */
public final class PageFaults {
    private static final MethodHandle GETRUSAGE = Libc.function("getrusage", JAVA_INT, JAVA_INT, ADDRESS);
    private static final int RUSAGE_SELF = 0;
    private static final int RUSAGE_LONGS = 18;
    private static final int MAJOR_FAULTS_INDEX = 9;

    private PageFaults() {}

    /** Returns the major faults of all threads since the start, or 0 if a sandbox forbids the query. */
    public static long major() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment usage = arena.allocate(JAVA_LONG, RUSAGE_LONGS);
            int result = (int) GETRUSAGE.invokeExact(ErrnoCapture.ofThread().segment(), RUSAGE_SELF, usage);
            return result == 0 ? usage.getAtIndex(JAVA_LONG, MAJOR_FAULTS_INDEX) : 0;
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
    }
}
