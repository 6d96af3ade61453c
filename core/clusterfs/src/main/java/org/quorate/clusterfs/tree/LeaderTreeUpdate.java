package org.quorate.clusterfs.tree;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Builds a copy of the tree with the leader's updates, and compares it with the leader's index before it replaces the
 * tree (spec 60 §4.6).
 */
final class LeaderTreeUpdate {
    private final NavigableMap<Long, Entry> entries;
    private final List<Long> deleted;
    private final NavigableMap<Long, Entry> updates = new TreeMap<>(Long::compareUnsigned);

    LeaderTreeUpdate(InodeTable table, List<Long> deleted, List<Entry> updates) {
        this.entries = new TreeMap<>(table.byInode());
        this.deleted = deleted;
        updates.forEach(update -> this.updates.put(update.inode(), update));
    }

    InodeTable apply(TreeIndex leader) throws DamagedTreeException {
        deleted.forEach(entries::remove);
        entries.putAll(updates);
        TreeLoader loader = new TreeLoader();
        for (Entry entry : entries.values()) {
            loader.add(entry);
        }
        InodeTable table = loader.finish();
        if (table.root().version() == 0) {
            throw new DamagedTreeException(
                    "new index has version 0 - internal error", "restart the node that the log names as the leader");
        }
        if (!TreeIndex.of(table).equals(leader)) {
            throw new DamagedTreeException(
                    "new index does not match master index - internal error",
                    "restart this node, so that it copies all files from the leader again");
        }
        return table;
    }

    /** Reads the spooled contents. The entries that they replace should be unreachable by then. */
    void unspool() {
        updates.values().forEach(Entry::unspool);
    }

    Change change() {
        @Nullable Entry root = updates.get(Entry.ROOT_INODE);
        List<Entry> written = new ArrayList<>(updates.values());
        written.removeIf(entry -> entry.inode() == Entry.ROOT_INODE);
        return new Change(deleted, written, root, EntryType.DIRECTORY);
    }
}
