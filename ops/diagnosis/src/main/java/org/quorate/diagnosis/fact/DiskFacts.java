package org.quorate.diagnosis.fact;

/**
 * The file system that holds a state directory.
 *
 * @param mount its mount point
 * @param syncMs how long it took to write and sync a small file, or how long the probe waited before it timed out; -1
 *     if this was not tried
 */
public record DiskFacts(
        String directory, String mount, long freeBytes, long totalBytes, boolean readOnly, long syncMs) {}
