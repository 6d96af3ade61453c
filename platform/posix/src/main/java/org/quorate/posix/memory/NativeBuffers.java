package org.quorate.posix.memory;

import java.lang.foreign.MemorySegment;
import java.nio.ByteOrder;
import java.nio.MappedByteBuffer;

/**
 * Creates the views through which hot paths access native memory. The daemons compile with C1, where each access to a
 * {@link MemorySegment} makes several virtual calls. A buffer makes the same checks of bounds and lifetime without them.
 */
public final class NativeBuffers {
    private NativeBuffers() {}

    /**
     * Returns a view of a native segment of less than 2 GiB, in the machine's byte order. Keep it under this type: unlike
     * {@code ByteBuffer}, it excludes heap buffers, so C1 can inline its methods.
     */
    public static MappedByteBuffer of(MemorySegment segment) {
        return (MappedByteBuffer) segment.asByteBuffer().order(ByteOrder.nativeOrder());
    }
}
