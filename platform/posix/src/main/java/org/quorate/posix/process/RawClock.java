package org.quorate.posix.process;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import org.quorate.posix.libc.ErrnoCapture;
import org.quorate.posix.libc.Libc;

/** Reads CLOCK_MONOTONIC_RAW. Unlike CLOCK_MONOTONIC, which chrony may slew by 8 %, it runs at the rate of the hardware. */
public final class RawClock {
    private static final MethodHandle CLOCK_GETTIME = Libc.quick("clock_gettime", JAVA_INT, JAVA_INT, ADDRESS);
    private static final int CLOCK_MONOTONIC_RAW = 4;

    private final MemorySegment time = Arena.ofAuto().allocate(JAVA_LONG, 2);

    /** Creates a reader for one thread. */
    public RawClock() {}

    /** Returns the milliseconds since the boot. */
    public long millis() {
        int result;
        try {
            result = (int) CLOCK_GETTIME.invokeExact(ErrnoCapture.ofThread().segment(), CLOCK_MONOTONIC_RAW, time);
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
        if (result != 0) {
            throw new IllegalStateException("the kernel has no CLOCK_MONOTONIC_RAW");
        }
        return time.getAtIndex(JAVA_LONG, 0) * 1000 + time.getAtIndex(JAVA_LONG, 1) / 1_000_000;
    }
}
