package org.quorate.posix.memory;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import org.quorate.posix.libc.PageAllocator;

/** Allocates zeroed off-heap memory that comes directly from the kernel and is returned to it. */
public final class AnonymousMemory {
    private AnonymousMemory() {}

    /**
     * Allocates whole pages. They cost nothing until they are touched, and are released when the arena is closed.
     *
     * @throws OutOfMemoryError if the kernel refuses
     */
    public static MemorySegment allocate(Arena arena, long bytes) {
        return PageAllocator.allocate(arena, bytes);
    }
}
