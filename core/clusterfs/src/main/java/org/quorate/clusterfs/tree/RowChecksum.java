package org.quorate.clusterfs.tree;

import java.security.MessageDigest;

/** {@link Tree#checksum} of a tree that is stored, without having it in memory. */
public final class RowChecksum {
    private final MessageDigest digest = Checksum.begin();

    /**
     * Adds the next row, ascending by inode from the root on.
     *
     * @throws DamagedTreeException if it is none of a tree
     */
    public void add(Row row) throws DamagedTreeException {
        TreeLoader.entry(row).hashInto(digest, true);
    }

    /** The sum of all rows; the last call. */
    public Checksum finish() {
        return Checksum.finish(digest);
    }
}
