package org.quorate.diagnosis.fact;

/**
 * What is under a directory of state.
 *
 * @param mount where that file system is mounted
 * @param syncMs for a small file to reach the disk, or until waiting was given up; -1 if it was not tried
 */
public record Disk(String directory, String mount, long freeBytes, long totalBytes, boolean readOnly, long syncMs) {}
