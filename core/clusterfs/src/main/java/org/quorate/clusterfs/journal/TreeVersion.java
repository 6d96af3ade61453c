package org.quorate.clusterfs.journal;

import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Row;

/**
 * The version, writer and mtime of a tree's root, which together identify a state of the tree.
 *
 * @param version unsigned; 0 before there is a tree
 * @param writer the node ID, unsigned
 * @param mtime seconds since 1970, unsigned; does not necessarily grow with the version
 */
public record TreeVersion(long version, int writer, int mtime) {
    /** The value used when there is no tree yet. */
    public static final TreeVersion NONE = new TreeVersion(0, 0, 0);

    public static TreeVersion of(@Nullable Entry root) {
        return root == null ? NONE : new TreeVersion(root.version(), root.writer(), root.mtime());
    }

    /** Returns the version of a stored root, or {@link #NONE} if there is no root. */
    public static TreeVersion of(@Nullable Row root) {
        return root == null ? NONE : new TreeVersion(root.version(), root.writer(), root.mtime());
    }

    /** Returns a readable form, for example {@code "12 (node 1, time 1795334209)"}. */
    @Override
    public String toString() {
        return "%s (node %s, time %s)"
                .formatted(
                        Long.toUnsignedString(version),
                        Integer.toUnsignedString(writer),
                        Integer.toUnsignedString(mtime));
    }
}
