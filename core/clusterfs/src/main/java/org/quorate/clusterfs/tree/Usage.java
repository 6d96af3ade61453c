package org.quorate.clusterfs.tree;

/**
 * How full the tree is. A node refuses its own callers what goes beyond the limits ({@link Admission}); what the group delivers it
 * takes, for others may know no limits (spec 60 §2.2), and so may a data base that was taken over.
 *
 * @param bytes sum of the sizes of all files
 * @param entries number of entries, the root counted
 */
public record Usage(long bytes, int entries) {
    public static final int BLOCK_SIZE = 4096;
    public static final long BLOCKS = 32768;
    public static final long ENTRIES = 262144;
    /** What programs are told that ask, as by the original. */
    public static final int LONGEST_NAME = 256;

    /**
     * Of a name, in bytes: what every Linux lets through to a mount. Some let more, but then nobody could list its directory on the nodes
     * that do not.
     */
    public static final int MOST_NAME_BYTES = 1024;

    /** What a file may have. */
    public static final int LARGEST_FILE = 1 << 20;

    /** What all files may have together. */
    public static final long BYTES = BLOCK_SIZE * BLOCKS;

    /** Of a path, in bytes: what a kernel takes in one call. */
    public static final int LONGEST_PATH = 4095;

    /** Blocks in use. */
    public long usedBlocks() {
        return (bytes + BLOCK_SIZE - 1) / BLOCK_SIZE;
    }

    /** Blocks left; none if there is more in the tree than it claims to hold. */
    public long freeBlocks() {
        return Math.max(0, BLOCKS - usedBlocks());
    }

    public long freeEntries() {
        return Math.max(0, ENTRIES - entries);
    }
}
