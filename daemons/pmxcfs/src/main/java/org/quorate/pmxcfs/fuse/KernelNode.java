package org.quorate.pmxcfs.fuse;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.FileName;
import org.quorate.clusterfs.tree.TreePath;

/**
 * A name that the kernel knows by a number. As with the original, it stands for whatever is at its path, whoever has put it there. Belongs
 * to the owner of the tree, but for its final fields.
 */
final class KernelNode {
    final long id;
    final KernelCopy copy;
    final boolean isDirectory;
    final boolean isGenerated;

    /** Null for the mount itself. */
    @Nullable
    KernelNode parent;

    FileName name;

    /** How often the kernel was told of it, less what it has forgotten. */
    long lookups;

    int handles;
    int writers;

    /** The entry whose change has to be told to {@link #copy}. */
    @Nullable
    Entry shown;

    /** Its name leads to another node now. */
    boolean isGone;

    /** Renamed in place of being removed, until nobody has it open. */
    boolean isHidden;

    /** From when a caller here asks to replace it: the file as it was last, for those who still read it. */
    @Nullable
    Entry last;

    KernelNode(
            long id,
            @Nullable KernelNode parent,
            FileName name,
            boolean isDirectory,
            boolean isGenerated,
            Answers answers) {
        this.id = id;
        this.parent = parent;
        this.name = name;
        this.isDirectory = isDirectory;
        this.isGenerated = isGenerated;
        this.copy = new KernelCopy(id, answers);
    }

    TreePath path() {
        Deque<FileName> names = new ArrayDeque<>();
        for (KernelNode node = this; node.parent != null; node = node.parent) {
            names.addFirst(node.name);
        }
        TreePath path = TreePath.ROOT;
        for (FileName each : names) {
            path = path.resolve(each);
        }
        return path;
    }
}
