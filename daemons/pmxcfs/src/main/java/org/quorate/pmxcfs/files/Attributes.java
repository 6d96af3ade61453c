package org.quorate.pmxcfs.files;

import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.EntryType;
import org.quorate.clusterfs.tree.FileModeRules;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.clusterfs.tree.Usage;

/**
 * The attributes that stat(2) shows for a file, besides uid 0 and the mount's group (spec 60 §6.3).
 *
 * @param mode the type and permission bits
 * @param links 2 for a directory, otherwise 1
 * @param size in bytes
 * @param blocks in units of 4096 bytes as in pmxcfs, where other file systems use 512
 * @param seconds all three timestamps, in seconds since 1970
 */
public record Attributes(int mode, int links, long size, long blocks, long seconds) {
    private static final int TYPE = 0170000;
    private static final int DIRECTORY = 0040000;
    private static final int FILE = 0100000;
    private static final int LINK = 0120000;

    /** Returns whether these are the attributes of a directory. */
    public boolean isDirectory() {
        return (mode & TYPE) == DIRECTORY;
    }

    /** Returns these attributes for a file that is open but has been unlinked. */
    public Attributes unlinked() {
        return new Attributes(mode, 0, size, blocks, seconds);
    }

    static Attributes ofMountRoot() {
        return new Attributes(DIRECTORY | FileModeRules.mountRootMode(), 2, 0, 0, 0);
    }

    static Attributes ofEntry(TreePath path, Entry entry, boolean quorate) {
        int permissions = FileModeRules.mode(path, entry.type(), quorate);
        boolean directory = entry.type() == EntryType.DIRECTORY;
        return new Attributes(
                (directory ? DIRECTORY : FILE) | permissions,
                directory ? 2 : 1,
                entry.size(),
                (entry.size() + Usage.BLOCK_SIZE - 1L) / Usage.BLOCK_SIZE,
                Integer.toUnsignedLong(entry.mtime()));
    }

    static Attributes ofLink(String target, boolean quorate) {
        return new Attributes(LINK | FileModeRules.linkMode(quorate), 1, target.length(), 0, 0);
    }

    static Attributes ofGenerated(int permissions, int size) {
        return new Attributes(FILE | permissions, 1, size, 0, 0);
    }
}
