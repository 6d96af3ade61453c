package org.quorate.clusterfs.journal;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.ContentChange;
import org.quorate.clusterfs.tree.EntryType;
import org.quorate.clusterfs.tree.FileName;
import org.quorate.clusterfs.tree.TreePath;

/**
 * One change of the tree as the write-ahead log stores it. It holds enough to replay the change and to reconstruct
 * earlier file versions.
 *
 * <p>The record describes the resulting entries, not the operation. Replay therefore gives the same tree under a later
 * release with different rules, and also works for a change that is not an operation (a state exchange).
 *
 * @param tree the root after the change
 * @param rootType the type of the version row
 * @param isExchange whether the tree was received from a leader; the database was then written first, and file contents
 *     are not repeated here
 * @param isFlush whether this is not a change but a flush marker, which says that the database has everything up to
 *     here
 * @param images the files that are about to be changed, replaced or removed for the first time in this segment
 * @param removed the entries that are removed
 * @param written the entries that are created or changed
 */
public record ChangeRecord(
        TreeVersion tree,
        EntryType rootType,
        boolean isExchange,
        boolean isFlush,
        List<Image> images,
        List<Removed> removed,
        List<Written> written) {
    public ChangeRecord {
        images = List.copyOf(images);
        removed = List.copyOf(removed);
        written = List.copyOf(written);
    }

    /** Returns a flush marker, which says that the database has everything up to the given version. */
    static ChangeRecord flushed(TreeVersion tree, EntryType rootType) {
        return new ChangeRecord(tree, rootType, false, true, List.of(), List.of(), List.of());
    }

    /**
     * A file as it was before the change.
     *
     * @param content must not be modified
     */
    public record Image(long inode, TreePath path, long version, int writer, int mtime, byte[] content) {}

    /** A removed entry; {@code size} is the size of its content in bytes. */
    public record Removed(long inode, TreePath path, EntryType type, int size) {}

    /**
     * An entry as it is after the change.
     *
     * @param before its version before the change; 0 if it is new
     * @param from its previous path; null if it is new or has not moved
     * @param directory the path of its parent directory
     * @param size the size of its content after the change, in bytes
     * @param content the edit to its content, or null if the content is unchanged. In a state exchange, null means
     *     instead that the content differs and is not repeated here
     */
    public record Written(
            long inode,
            long parent,
            long version,
            int writer,
            int mtime,
            EntryType type,
            long before,
            @Nullable TreePath from,
            TreePath directory,
            FileName name,
            int size,
            @Nullable ContentChange content) {
        public TreePath path() {
            return directory.resolve(name);
        }

        public boolean isNew() {
            return before == 0;
        }
    }
}
