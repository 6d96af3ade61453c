package org.quorate.pmxcfs.fuse;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.FileName;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.pmxcfs.files.Attributes;

/**
 * A name that the kernel knows by a FUSE node ID. As in pmxcfs, it stands for whatever is at its path, whichever node
 * put it there. Except for its final fields, it belongs to the owner thread.
 */
final class FuseNode {
    final long id;
    final KernelCacheEntry copy;
    final boolean isDirectory;
    final boolean isGenerated;

    /** The parent directory; null for the mount itself. */
    @Nullable
    FuseNode parent;

    FileName name;

    /** The kernel's lookup count: the lookups answered, minus those that it has forgotten. */
    long lookups;

    int handles;
    int writers;

    /** The entry whose change must invalidate {@link #copy}. */
    @Nullable
    Entry shown;

    /** The attributes of {@link #shown}, which are invalidated with it. */
    @Nullable
    Attributes shownAttributes;

    /** Whether the name now refers to another node. */
    boolean isGone;

    /** Whether the file was renamed instead of removed, because it is still open. */
    boolean isHidden;

    /** The last version of the file, kept for remaining readers once a local caller has asked to replace it. */
    @Nullable
    Entry last;

    FuseNode(
            long id,
            @Nullable FuseNode parent,
            FileName name,
            boolean isDirectory,
            boolean isGenerated,
            FuseReplies fuseReplies) {
        this.id = id;
        this.parent = parent;
        this.name = name;
        this.isDirectory = isDirectory;
        this.isGenerated = isGenerated;
        this.copy = new KernelCacheEntry(id, fuseReplies);
    }

    /** Returns whether this node or a directory above it is gone, so that another node may have its path. */
    boolean isDetached() {
        for (FuseNode node = this; node != null; node = node.parent) {
            if (node.isGone) {
                return true;
            }
        }
        return false;
    }

    TreePath path() {
        Deque<FileName> names = new ArrayDeque<>();
        for (FuseNode node = this; node.parent != null; node = node.parent) {
            names.addFirst(node.name);
        }
        TreePath path = TreePath.ROOT;
        for (FileName each : names) {
            path = path.resolve(each);
        }
        return path;
    }
}
