package org.quorate.clusterfs.tree;

/**
 * The space that the tree uses, and its limits. A node rejects requests of its own callers that exceed the limits
 * ({@link WriteAdmission}). It accepts whatever the group delivers, because other nodes may enforce no limits (spec 60
 * §2.2), and an existing database may exceed them too.
 *
 * @param bytes the sum of the sizes of all files
 * @param entries the number of entries, including the root
 */
public record Usage(long bytes, int entries) {
    public static final int BLOCK_SIZE = 4096;
    public static final long BLOCKS = 32768;
    public static final long ENTRIES = 262144;
    /** The maximum name length that is reported to programs, as by pmxcfs. */
    public static final int LONGEST_NAME = 256;

    /**
     * The maximum length of a name, in bytes, which every Linux kernel passes to a mount. Some kernels allow more, but
     * the directory could then not be listed on nodes with other kernels.
     */
    public static final int MOST_NAME_BYTES = 1024;

    /** The maximum size of a file, in bytes. */
    public static final int LARGEST_FILE = 1 << 20;

    /** The maximum total size of all files, in bytes. */
    public static final long BYTES = BLOCK_SIZE * BLOCKS;

    /** The maximum length of a path, in bytes, which is what a kernel accepts in one call. */
    public static final int LONGEST_PATH = 4095;

    /** Returns the number of blocks in use. */
    public long usedBlocks() {
        return (bytes + BLOCK_SIZE - 1) / BLOCK_SIZE;
    }

    /** Returns the number of free blocks; 0 if the tree exceeds its nominal capacity. */
    public long freeBlocks() {
        return Math.max(0, BLOCKS - usedBlocks());
    }

    public long freeEntries() {
        return Math.max(0, ENTRIES - entries);
    }
}
