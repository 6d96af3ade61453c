package org.quorate.pmxcfs.files;

/**
 * The owner that all files show: root, or the unprivileged user who mounted the file system.
 *
 * @param user the uid
 * @param group the gid
 */
public record Owner(int user, int group) {
    /** The uid of root. */
    public static final int ROOT = 0;
}
