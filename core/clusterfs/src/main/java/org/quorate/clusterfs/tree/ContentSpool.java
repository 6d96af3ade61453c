package org.quorate.clusterfs.tree;

import java.util.function.Supplier;

/**
 * Holds file contents outside of memory during a state exchange. A node keeps its old tree until the leader's is complete, and would
 * otherwise need memory for both. The spool belongs to the thread that owns the tree.
 */
public interface ContentSpool {
    /** A spool that leaves everything in memory. */
    ContentSpool NONE = new ContentSpool() {
        @Override
        public Supplier<byte[]> put(byte[] content) {
            return () -> content;
        }

        @Override
        public void clear() {}
    };

    /**
     * Takes a content, which must not be modified afterwards.
     *
     * @return reads it back until {@link #clear}; it throws an unchecked exception rather than return other bytes
     */
    Supplier<byte[]> put(byte[] content);

    /** Discards all contents. */
    void clear();
}
