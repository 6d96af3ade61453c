package org.quorate.clusterfs.tree;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;

/** The mutable state of a tree. Every change is stored first and only then made visible. */
final class TreeState {
    private static final TreePath LOCKS = TreePath.of("priv/lock");

    final LogSink log;
    final GuestList guests;
    final ObservedFiles counters = new ObservedFiles();
    final LockExpiryTable locks;
    private final TreeStore store;
    private InodeTable table;
    private TreeWatcher watcher = TreeWatcher.NONE;
    private long mostMemory = Long.MAX_VALUE;
    /** Why the tree has failed permanently, because it is not in the state that it should be in. */
    private @Nullable String failure;
    /** Why the store is rejecting changes. The tree then reflects the last change that was stored. */
    private @Nullable String storeFailure;

    TreeState(InodeTable table, TreeStore store, LogSink log) {
        this.table = table;
        this.store = store;
        this.log = log;
        this.guests = new GuestList(log);
        this.locks = new LockExpiryTable(log);
    }

    InodeTable table() {
        return table;
    }

    boolean hasFailed() {
        return failure != null || storeFailure != null;
    }

    Optional<String> failure() {
        return Optional.ofNullable(failure != null ? failure : storeFailure);
    }

    boolean hasFailedForGood() {
        return failure != null;
    }

    /** Probes a failed store, and returns whether the tree may change. */
    boolean tryStoreAgain() {
        if (storeFailure != null) {
            try {
                store.probe();
            } catch (StoreException stillFailing) {
                return false;
            }
            storeFailure = null;
            log.log(
                    EventData.of(EventCode.STORE_RECOVERED),
                    Domain.DATABASE,
                    Level.NOTICE,
                    "changes can be stored again");
        }
        return failure == null;
    }

    Entry root() {
        return table.root();
    }

    @Nullable
    Entry find(TreePath path) {
        return table.find(path);
    }

    /** Returns the root as it is after one more change. */
    Entry bumped(Stamp stamp) {
        return root().touched(root().version() + 1, stamp.writer(), stamp.mtime());
    }

    void setMostMemory(long bytes) {
        mostMemory = bytes;
    }

    /**
     * Returns whether there is memory for {@code more} bytes in addition to the tree. If not, the tree logs that and
     * accepts no more operations.
     */
    boolean hasMemoryFor(long more) {
        long wanted = table.memory() + more;
        if (wanted <= mostMemory) {
            return true;
        }
        fail(
                ("the cluster's files need %d MiB of memory, but this process may use only %d MiB for them: this node is now"
                                + " read-only and receives no more changes (to fix: raise -Xmx in QUORATE_PMXCFS_JAVA_OPTIONS or"
                                + " QUORATE_DAEMON_JAVA_OPTIONS, and restart this process)")
                        .formatted(wanted >> 20, mostMemory >> 20));
        return false;
    }

    private long growth(List<Entry> written) {
        long growth = 0;
        for (Entry entry : written) {
            Entry before = table.byInode(entry.inode());
            growth += entry.memory() - (before == null ? 0 : before.memory());
        }
        return growth;
    }

    /**
     * Stores a change and then makes it visible. Returns false on failure, after which everything fails until the store
     * accepts changes again.
     */
    boolean commit(Entry root, List<Long> deleted, List<Entry> written) {
        long growth = growth(written);
        if (growth > 0 && !hasMemoryFor(growth)) {
            return false;
        }
        try {
            store.commit(new Change(deleted, written, root, EntryType.FILE));
        } catch (StoreException e) {
            failToStore(e);
            return false;
        }
        for (long inode : deleted) {
            announce(inode);
        }
        for (Entry entry : written) {
            announce(entry.inode());
        }
        for (long inode : deleted) {
            table.remove(inode);
        }
        for (Entry entry : written) {
            table.put(entry);
        }
        table.setRoot(root);
        return true;
    }

    void watch(TreeWatcher next) {
        watcher = next;
    }

    private void announce(long inode) {
        Entry before = table.byInode(inode);
        if (before != null) {
            watcher.changing(before);
        }
    }

    void fail(@Nullable String reason) {
        failure = String.valueOf(reason);
        log.log(Domain.DATABASE, Level.CRIT, failure);
    }

    void failToStore(StoreException reason) {
        storeFailure = String.valueOf(reason.getMessage());
        log.log(EventData.of(EventCode.STORE_FAILED), Domain.DATABASE, Level.CRIT, storeFailure);
    }

    /** Replaces this tree with the updated one. Returns false on failure. */
    boolean replace(LeaderTreeUpdate update, TreeIndex wanted, long localSeconds) {
        try {
            InodeTable next = update.apply(wanted);
            store.commit(update.change());
            watcher.changingAll();
            table = next;
        } catch (DamagedTreeException e) {
            fail(e.getMessage());
            return false;
        } catch (StoreException e) {
            failToStore(e);
            return false;
        }
        update.unspool();
        counters.touchAll();
        rebuildLocks(localSeconds);
        if (!guests.rebuild(table)) {
            fail("memdb_recreate_vmlist failed");
            return false;
        }
        return true;
    }

    /** Stores the first version of the root. */
    void store(Entry root) throws StoreException {
        store.commit(new Change(List.of(), List.of(), root, EntryType.FILE));
        table.setRoot(root);
    }

    /** Restarts the timers of all locks, because a node cannot know how long it has missed their renewals. */
    void rebuildLocks(long localSeconds) {
        locks.clear();
        Entry entry = find(LOCKS);
        if (entry != null) {
            for (Entry lock : table.children(entry)) {
                if (lock.isDirectory()) {
                    locks.register(LOCKS.resolve(lock.name()), lock.lockChecksum(), localSeconds);
                }
            }
        }
    }
}
