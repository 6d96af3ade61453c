package org.quorate.clusterfs.tree;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rows that one step changes, which must be stored atomically (spec 60 §3.3).
 *
 * @param deleted the inodes whose rows are deleted, before any row is written
 * @param written the entries whose rows are added or replaced; never the root
 * @param root the new root, stored as the version row; null if it is unchanged
 * @param rootType the type of the version row: normally file, but directory after a state exchange
 */
public record Change(
        List<Long> deleted, List<Entry> written, @Nullable Entry root, EntryType rootType) {
    public Change {
        deleted = List.copyOf(deleted);
        written = List.copyOf(written);
    }
}
