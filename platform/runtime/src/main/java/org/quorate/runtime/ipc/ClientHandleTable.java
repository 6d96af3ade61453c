package org.quorate.runtime.ipc;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A bounded table of the objects that a client has open, indexed by the handles that it passes back. A handle is never
 * reused.
 */
final class ClientHandleTable<T> {
    /** The lowest handle. It is not 0, so that a zeroed handle is never valid. */
    private static final long FIRST = 1L << 32;

    private final Map<Long, T> open = new HashMap<>();
    private final int max;
    private long next = FIRST;

    ClientHandleTable(int max) {
        this.max = max;
    }

    boolean isFull() {
        return open.size() >= max;
    }

    boolean isEmpty() {
        return open.isEmpty();
    }

    long add(T thing) {
        long handle = next++;
        open.put(handle, thing);
        return handle;
    }

    @Nullable
    T get(long handle) {
        return open.get(handle);
    }

    @Nullable
    T remove(long handle) {
        return open.remove(handle);
    }

    Iterable<T> all() {
        return open.values();
    }
}
