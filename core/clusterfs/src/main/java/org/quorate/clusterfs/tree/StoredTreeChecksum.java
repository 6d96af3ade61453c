package org.quorate.clusterfs.tree;

import java.security.MessageDigest;

/** Computes the {@link Tree#checksum} of a stored tree without loading the tree into memory. */
public final class StoredTreeChecksum {
    private final MessageDigest digest = Checksum.begin();

    /**
     * Adds the next row. Rows must come in ascending order of inode, starting with the root.
     *
     * @throws DamagedTreeException if the row is not a valid entry
     */
    public void add(Row row) throws DamagedTreeException {
        TreeLoader.entry(row).hashInto(digest, true);
    }

    /** Returns the checksum of all rows. It must be the last call. */
    public Checksum finish() {
        return Checksum.finish(digest);
    }
}
