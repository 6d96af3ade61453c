package org.quorate.pmxcfs.control;

import java.util.List;
import org.quorate.clusterfs.tree.Entry;

/**
 * A consistent snapshot of a whole tree.
 *
 * @param report the summary at the same moment
 * @param entries all entries, including the root, in ascending order of inode
 */
public record TreeSnapshot(TreeReport report, List<Entry> entries) {
    public TreeSnapshot {
        entries = List.copyOf(entries);
    }

    /** Returns the root, whose version is that of the tree. */
    public Entry root() {
        return entries.getFirst();
    }
}
