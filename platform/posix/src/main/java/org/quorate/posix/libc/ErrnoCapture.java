package org.quorate.posix.libc;

import java.lang.foreign.Arena;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout.PathElement;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.foreign.ValueLayout;

/**
 * Holds the memory in which the linker stores errno after a call. A class with hot calls keeps its own instance, and
 * all others share one per thread. Calls do not allocate.
 */
public final class ErrnoCapture {
    private static final StructLayout LAYOUT = Linker.Option.captureStateLayout();
    private static final long ERRNO_OFFSET = LAYOUT.byteOffset(PathElement.groupElement("errno"));
    private static final ThreadLocal<ErrnoCapture> OF_THREAD =
            ThreadLocal.withInitial(() -> new ErrnoCapture(Arena.ofAuto()));

    private final MemorySegment segment;

    public ErrnoCapture(Arena arena) {
        this.segment = arena.allocate(LAYOUT);
    }

    /** Returns the calling thread's instance, for calls that are not on a hot path. */
    public static ErrnoCapture ofThread() {
        return OF_THREAD.get();
    }

    /** Returns the first argument for a handle created by {@link Libc#function}. */
    public MemorySegment segment() {
        return segment;
    }

    /** Returns the errno of the last failed call. The value is meaningless after a successful call. */
    public int errno() {
        return segment.get(ValueLayout.JAVA_INT, ERRNO_OFFSET);
    }
}
