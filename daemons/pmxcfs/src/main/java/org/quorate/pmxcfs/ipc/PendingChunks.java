package org.quorate.pmxcfs.ipc;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/** Keeps the parts of answers that clients have yet to fetch, by the number of the connection. It belongs to the server's thread. */
final class PendingChunks {
    /**
     * Any member of the files' group can open connections and never fetch. The remainders that have waited longest therefore yield to
     * the newest one, and their clients get EINVAL.
     */
    static final int MOST_BYTES = 32 << 20;

    /**
     * The rest of an answer.
     *
     * @param index the index of its first chunk
     */
    record Remainder(int index, ByteBuffer bytes) {}

    private final SequencedMap<Long, Remainder> remainders = new LinkedHashMap<>();
    private long bytes;

    void keep(long connection, Remainder remainder) {
        bytes += remainder.bytes().capacity();
        while (bytes > MOST_BYTES && !remainders.isEmpty()) {
            var _ = take(remainders.firstEntry().getKey());
        }
        remainders.put(connection, remainder);
    }

    /** Removes and returns the remainder of a connection, or returns null if it has none. */
    @Nullable
    Remainder take(long connection) {
        Remainder remainder = remainders.remove(connection);
        bytes -= remainder == null ? 0 : remainder.bytes().capacity();
        return remainder;
    }
}
