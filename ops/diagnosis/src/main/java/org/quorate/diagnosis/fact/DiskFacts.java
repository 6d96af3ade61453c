package org.quorate.diagnosis.fact;

/**
 * The file system that holds a directory of the daemons.
 *
 * @param mount its mount point
 * @param syncMs how long it took to write and sync a small file, or how long the probe waited before it timed out; -1
 *     if this was not tried
 * @param totalInodes 0 if the file system has no such limit, and in an old report archive
 * @param writeError why the directory or a file in it cannot be written; empty if it can, or if this was not tried
 */
public record DiskFacts(
        String directory,
        String mount,
        long freeBytes,
        long totalBytes,
        boolean readOnly,
        long syncMs,
        long freeInodes,
        long totalInodes,
        String writeError) {
    /** Describes a writable file system without a limit on inodes. */
    public DiskFacts(String directory, String mount, long freeBytes, long totalBytes, boolean readOnly, long syncMs) {
        this(directory, mount, freeBytes, totalBytes, readOnly, syncMs, 0, 0, "");
    }

    /** Returns whether less than 2 % and less than 256 MiB are free. */
    public boolean isLowOnSpace() {
        return freeBytes < 256L << 20 && freeBytes < totalBytes / 50;
    }

    /** Returns whether less than 2 % and fewer than 1000 inodes are free, or next to none. */
    public boolean isLowOnInodes() {
        return totalInodes > 0 && freeInodes < Math.clamp(totalInodes / 50, 4, 1000);
    }
}
