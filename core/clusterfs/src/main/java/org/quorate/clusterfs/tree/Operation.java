package org.quorate.clusterfs.tree;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** One change of the tree, as the mount requests it and as it is sent to every node (spec 60 §2.4, §4.6). */
public sealed interface Operation {
    /** Returns the affected path; for a rename, the old path. */
    TreePath path();

    /** Returns what a log line calls this operation. */
    default String noun() {
        return switch (this) {
            case MakeDirectory _, Create _ -> "creation";
            case Write _ -> "write";
            case SetMtime _ -> "mtime update";
            case Rename _ -> "rename";
            case Delete _, UnlockRequest _, Unlock _ -> "removal";
        };
    }

    record MakeDirectory(TreePath path) implements Operation {}

    record Create(TreePath path) implements Operation {}

    /**
     * Writes bytes at an offset, or truncates. A truncate has no data, and {@code offset} is the new size.
     *
     * @param offset unsigned
     * @param data must not be modified afterwards
     * @param truncate whether the file ends after the written bytes
     */
    record Write(TreePath path, int offset, byte[] data, boolean truncate) implements Operation {
        /** This offset is far beyond the limit of a file, so a node that does not know atomic appends refuses them with EFBIG. */
        private static final int END_OF_FILE = 7 << 28;

        /** Returns an append whose offset is chosen when it is applied. Only a group with commit logs applies it (spec 60 §4.9). */
        public static Write atomicAppend(TreePath path, byte[] data) {
            return new Write(path, END_OF_FILE, data, false);
        }

        public boolean isAtomicAppend() {
            return offset == END_OF_FILE;
        }

        /** Returns the write that implements truncate(2). */
        public static Write truncateTo(TreePath path, int size) {
            return new Write(path, size, new byte[0], true);
        }

        /**
         * Returns an equivalent write that leaves no size without data (spec 60 §2.4.1). An empty file is grown by
         * writing its new last byte, which fills the rest with zeros.
         */
        public Write filling(Tree tree) {
            if (data.length > 0 || offset == 0 || FileContentWriter.exceedsLimit(this)) {
                return this;
            }
            Entry file = tree.find(path);
            boolean isEmptyFile = file != null && !file.isDirectory() && !file.hasData();
            return isEmptyFile ? new Write(path, offset - 1, new byte[1], truncate) : this;
        }

        /** Returns whether the other operation writes the same data at the same place. */
        public boolean isSameAs(Write other) {
            return path.equals(other.path)
                    && offset == other.offset
                    && truncate == other.truncate
                    && Arrays.equals(data, other.data);
        }

        /** Returns a write at the current end of a file. {@code file} is null if the file does not exist. */
        public static Write atEnd(TreePath path, @Nullable Entry file, byte[] data) {
            return new Write(path, file == null ? 0 : file.size(), data, false);
        }
    }

    /** Sets the modification time, which also renews a lock. */
    record SetMtime(TreePath path, int mtime) implements Operation {}

    record Rename(TreePath path, TreePath to) implements Operation {}

    /** Deletes a file or an empty directory. */
    record Delete(TreePath path) implements Operation {}

    /**
     * Asks the member with the lowest node ID to remove a lock if it has expired. The request itself changes nothing.
     */
    record UnlockRequest(TreePath path, Checksum checksum) implements Operation {}

    /** Removes a lock if it is still the one with this checksum. */
    record Unlock(TreePath path, Checksum checksum) implements Operation {}
}
