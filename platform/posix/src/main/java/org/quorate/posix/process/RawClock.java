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
    private static final int CLOCK_MONOTONIC = 1;
    private static final int CLOCK_MONOTONIC_RAW = 4;
    private static final int CLOCK_BOOTTIME = 7;
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final MemorySegment time = Arena.ofAuto().allocate(JAVA_LONG, 2);

    /** Creates a reader for one thread. */
    public RawClock() {}

    /** Returns the milliseconds since the boot, without those in which the machine was suspended. */
    public long millis() {
        return nanos(CLOCK_MONOTONIC_RAW) / NANOS_PER_MILLI;
    }

    /** Returns for how long the machine was suspended since the boot. The result is too small by at most the duration of the call. */
    public long suspendedMillis() {
        return Math.max(0, nanos(CLOCK_BOOTTIME) - nanos(CLOCK_MONOTONIC)) / NANOS_PER_MILLI;
    }

    private long nanos(int clock) {
        int result;
        try {
            result = (int) CLOCK_GETTIME.invokeExact(ErrnoCapture.ofThread().segment(), clock, time);
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
        if (result != 0) {
            throw new IllegalStateException("the kernel has no clock " + clock);
        }
        return time.getAtIndex(JAVA_LONG, 0) * 1_000_000_000 + time.getAtIndex(JAVA_LONG, 1);
    }
}
