package org.quorate.pmxcfs.conflict;

import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.Entry;

/**
 * A path at which a saved tree and the current tree differ in existence, type or content.
 *
 * @param path relative to the root, without a leading slash
 * @param kept the entry of the saved tree, or null if it has none
 * @param current the entry of the current tree, or null if it has none
 * @param keptEdit what the losing side did to the path after the common version
 * @param currentEdit what the winning side did to it, before or after the merge
 */
public record MergeConflict(
        String path, @Nullable Entry kept, @Nullable Entry current, Edit keptEdit, Edit currentEdit) {
    /** What one side did to a path. */
    public enum Edit {
        UNCHANGED,
        CREATED,
        CHANGED,
        DELETED,
        /** Neither the versions nor the write-ahead log prove what happened. */
        UNKNOWN;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Returns whether a restore without paths includes this path. Such a restore never reverts a change of the winning
     * side. It never writes corosync.conf either, because every node would reload a file that was edited for an
     * isolated node.
     */
    public boolean isRestoredByDefault() {
        return currentEdit == Edit.UNCHANGED && !path.equals("corosync.conf");
    }

    boolean isKeptDirectory() {
        return kept != null && kept.isDirectory();
    }

    boolean isCurrentDirectory() {
        return current != null && current.isDirectory();
    }

    /** Returns the path, with a trailing slash if it is a directory in each tree that has it. */
    public String shownPath() {
        return (kept == null || isKeptDirectory()) && (current == null || isCurrentDirectory()) ? path + "/" : path;
    }

    MergeConflict withCurrentEdit(Edit edit) {
        return new MergeConflict(path, kept, current, keptEdit, edit);
    }
}
