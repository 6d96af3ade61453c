package org.quorate.clusterfs.journal;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.ContentChange;
import org.quorate.clusterfs.tree.Entry;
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
 * @param images the files that are about to be changed, replaced or removed for the first time in this segment
 * @param removed the entries that are removed
 * @param written the entries that are created or changed
 */
public record ChangeRecord(
        TreeVersion tree,
        EntryType rootType,
        Kind kind,
        List<Image> images,
        List<Removed> removed,
        List<Written> written) {
    public ChangeRecord {
        images = List.copyOf(images);
        removed = List.copyOf(removed);
        written = List.copyOf(written);
    }

    /** Creates the record of an operation, a stored exchange or a flush. It is part of the published API. */
    public ChangeRecord(
            TreeVersion tree,
            EntryType rootType,
            boolean isExchange,
            boolean isFlush,
            List<Image> images,
            List<Removed> removed,
            List<Written> written) {
        this(
                tree,
                rootType,
                isExchange ? Kind.STORED_EXCHANGE : isFlush ? Kind.FLUSH : Kind.OPERATION,
                images,
                removed,
                written);
    }

    /** What a record stands for. */
    public enum Kind {
        /** The change that an operation made. */
        OPERATION,
        /** A tree received from a leader. The record is replayed like that of an operation. */
        LOGGED_EXCHANGE,
        /** A tree received from a leader. The database was written first, and file contents are not repeated here. */
        STORED_EXCHANGE,
        /** A flush marker, which says that the database has everything up to here. */
        FLUSH,
        /** The marker of a flush during which the log grew. Its only image is the root that the database has. */
        LATE_FLUSH
    }

    /** Returns a flush marker, which says that the database has everything up to the given version. */
    public static ChangeRecord flushed(TreeVersion tree, EntryType rootType) {
        return new ChangeRecord(tree, rootType, Kind.FLUSH, List.of(), List.of(), List.of());
    }

    /** Returns a flush marker for a log at version {@code tree}, whose database is at {@code stored}. */
    public static ChangeRecord flushedLate(TreeVersion tree, EntryType rootType, TreeVersion stored) {
        Image root = new Image(
                Entry.ROOT_INODE, TreePath.ROOT, stored.version(), stored.writer(), stored.mtime(), new byte[0]);
        return new ChangeRecord(tree, rootType, Kind.LATE_FLUSH, List.of(root), List.of(), List.of());
    }

    /** Returns whether the tree was received from a leader. */
    public boolean isExchange() {
        return kind == Kind.LOGGED_EXCHANGE || kind == Kind.STORED_EXCHANGE;
    }

    /** Returns whether this is not a change but a flush marker. */
    public boolean isFlush() {
        return kind == Kind.FLUSH || kind == Kind.LATE_FLUSH;
    }

    /** Returns whether the database was written in place of a record that can be replayed. */
    boolean isStoredExchange() {
        return kind == Kind.STORED_EXCHANGE;
    }

    /** Returns the database's version according to a late flush marker. */
    TreeVersion flushedVersion() {
        Image root = images.getFirst();
        return new TreeVersion(root.version(), root.writer(), root.mtime());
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
     * @param content the edit to its content, or null if the content is unchanged. In a stored exchange, null means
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
