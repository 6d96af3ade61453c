package org.quorate.simulation.files;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RandomSource;
import org.quorate.clusterfs.commit.CommitLogStorage;
import org.quorate.clusterfs.journal.ChangeRecord;
import org.quorate.clusterfs.journal.HeartbeatFilter;
import org.quorate.clusterfs.journal.WalRecordBuilder;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.DamagedTreeException;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.EntryType;
import org.quorate.clusterfs.tree.FileName;
import org.quorate.clusterfs.tree.Row;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.StoreException;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreeStore;
import org.quorate.simulation.files.TreeStateAncestry.TreeRevision;

/**
 * The database of one machine. Its rows survive the process, but a power loss undoes changes that were not synced. A
 * change is stored completely or, if the disk fails, not at all.
 */
public final class SimulatedTreeDatabase implements TreeStore {
    private static final long SYNC_AFTER_NANOS = 1_000_000_000L;
    private static final FileName VERSION_ROW = FileName.of("__version__");

    private final NavigableMap<Long, Row> rows = new TreeMap<>(Long::compareUnsigned);
    private final TreeStateAncestry lineage;
    private final Listener listener;
    private final SimulatedCommitLogFile logFile;
    private final UnsyncedWrites unsynced;
    private WalRecordBuilder records = new WalRecordBuilder(List.of());
    private HeartbeatFilter heartbeats = new HeartbeatFilter();
    private TreeRevision state;
    private boolean isFailing;
    private boolean isLogFailing;

    /** The state of which a conflict copy has been made, until the next change. */
    private @Nullable TreeRevision copied;

    /** Is notified of each new state of the stored tree, before the process can make it visible. */
    interface Listener {
        void applied(TreeRevision treeRevision);

        void replaced(TreeRevision own, TreeRevision taken, boolean hasCopy);
    }

    SimulatedTreeDatabase(TreeStateAncestry lineage, DiskLatency disk, Listener listener) {
        this.logFile = new SimulatedCommitLogFile(disk, () -> isLogFailing);
        this.unsynced = new UnsyncedWrites(disk);
        this.lineage = lineage;
        this.listener = listener;
        this.state = lineage.origin(0);
    }

    CommitLogStorage logFile() {
        return logFile;
    }

    /**
     * Sets whether every commit fails from now on. On a full disk, the commit log may still have space in its last
     * block.
     */
    public void setFailing(boolean failing) {
        isLogFailing = failing && state.version() % 2 == 0;
        isFailing = failing;
    }

    boolean isFailing() {
        return isFailing;
    }

    /** Syncs the tree and then the commit log, and reports whether that succeeded. */
    void syncInBackground(Consumer<Boolean> done) {
        if (isFailing) {
            done.accept(false);
        } else {
            unsynced.syncInBackground(() -> logFile.unsynced().syncInBackground(() -> done.accept(true)));
        }
    }

    /** Syncs the tree, as a process does when it opens or closes the database. */
    void syncOnOwnerThread() {
        unsynced.syncOnOwnerThread();
    }

    /** Makes the tree and the commit log lose unsynced writes, independently of each other. */
    void powerLost(RandomSource random) {
        unsynced.powerLost(random);
        logFile.unsynced().powerLost(random);
    }

    /** Makes a conflict copy of the tree, and returns its name. */
    String keepCopy() throws StoreException {
        probe();
        copied = state;
        return "a copy of version " + state.version();
    }

    /** Loads the tree for a starting process, or creates a new one the first time. */
    Tree open(LogSink log, Stamp stamp) throws DamagedTreeException, StoreException {
        if (!rows.isEmpty()) {
            records = new WalRecordBuilder(read().entries());
            heartbeats = new HeartbeatFilter();
            return Tree.load(List.copyOf(rows.values()), this, log, stamp);
        }
        Tree tree = Tree.create(this, log, stamp);
        byte[] index = tree.index().encode();
        state = lineage.announced(index, state);
        return tree;
    }

    /**
     * Reads the stored tree independently of the running process.
     *
     * @throws DamagedTreeException if it cannot be loaded
     */
    public Tree read() throws DamagedTreeException {
        try {
            return Tree.load(List.copyOf(rows.values()), TreeStore.NONE, LogSink.NONE, new Stamp(0, 0, 0));
        } catch (StoreException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Returns whether nothing has ever been stored. */
    public boolean isEmpty() {
        return rows.isEmpty();
    }

    /** Returns the position of the stored tree in the lineage. */
    public TreeRevision state() {
        return state;
    }

    /** Records that this tree's index is sent to the other members. */
    void announce(byte[] index) {
        state = lineage.announced(index, state);
    }

    @Override
    public void commit(Change change) throws StoreException {
        if (isFailing) {
            throw new StoreException("commit transaction failed: disk I/O error");
        }
        unsynced.add(undoOf(change));
        if (!isHeartbeat(change)) {
            unsynced.syncWithin(SYNC_AFTER_NANOS);
        }
        boolean hasCopy = copied == state;
        copied = null;
        change.deleted().forEach(rows::remove);
        change.written().forEach(entry -> put(entry, entry.name(), entry.type()));
        Entry root = change.root();
        if (root != null) {
            put(root, VERSION_ROW, change.rootType());
        }
        if (change.rootType() == EntryType.DIRECTORY) {
            TreeRevision taken = taken();
            listener.replaced(state, taken, hasCopy);
            if (hasCopy) {
                unsynced.syncOnOwnerThread();
            }
            state = taken;
        } else {
            state = lineage.after(state, change);
            listener.applied(state);
        }
    }

    private boolean isHeartbeat(Change change) {
        ChangeRecord record = records.record(
                change,
                change.rootType() == EntryType.DIRECTORY
                        ? ChangeRecord.Kind.STORED_EXCHANGE
                        : ChangeRecord.Kind.OPERATION);
        boolean isHeartbeat = heartbeats.isHeartbeat(change, record, records::entry);
        records.made(change, record);
        return isHeartbeat;
    }

    private Runnable undoOf(Change change) {
        List<Long> inodes = new ArrayList<>(change.deleted());
        change.written().forEach(entry -> inodes.add(entry.inode()));
        if (change.root() != null) {
            inodes.add(change.root().inode());
        }
        List<Row> before =
                inodes.stream().map(rows::get).filter(Objects::nonNull).toList();
        TreeRevision stateBefore = state;
        return () -> {
            inodes.forEach(rows::remove);
            before.forEach(row -> rows.put(row.inode(), row));
            state = stateBefore;
        };
    }

    /** Returns the state of the stored tree after a state exchange has replaced it with the leader's. */
    private TreeRevision taken() {
        try {
            TreeRevision known = lineage.find(read().index());
            return known == null ? lineage.origin(0) : known;
        } catch (DamagedTreeException damaged) {
            // The damage is found again, and reported, when the database is compared with the visible tree.
            return lineage.origin(0);
        }
    }

    @Override
    public void probe() throws StoreException {
        if (isFailing) {
            throw new StoreException("begin transaction failed: disk I/O error");
        }
    }

    private void put(Entry entry, FileName name, EntryType type) {
        rows.put(
                entry.inode(),
                new Row(
                        entry.inode(),
                        entry.parent(),
                        entry.version(),
                        entry.writer(),
                        entry.mtime(),
                        type.number(),
                        name.bytes(),
                        entry.hasData() ? entry.content() : null));
    }
}
