package org.quorate.clusterfs.tree;

import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;

/**
 * One node's replica of the file tree. Every node applies the same operations in the same order and arrives at the same
 * tree.
 *
 * <p>This class does not check whether the node may write. {@link WriteAdmission} decides that before an operation is sent,
 * and the group decides it before the operation is applied.
 */
public final class Tree {
    private final TreeState state;
    private final TreeOperationExecutor operations;
    private final Map<TreePath, Long> statusArrivals = new HashMap<>();
    private long modifications;
    private long reservedMemory;
    private UpdateStaging staging = new UpdateStaging(ContentSpool.NONE, Long.MAX_VALUE);

    private Tree(TreeState state) {
        this.state = state;
        this.operations = new TreeOperationExecutor(state);
    }

    /**
     * Creates a tree of version 1 that has only its root.
     *
     * @param stamp writer 0 and the current time
     * @throws StoreException if the version could not be stored
     */
    public static Tree create(TreeStore store, LogSink log, Stamp stamp) throws StoreException {
        Entry root = Entry.root(1, stamp.writer(), stamp.mtime());
        TreeState state = new TreeState(new InodeTable(root), store, log);
        state.store(root);
        return new Tree(state);
    }

    /**
     * Loads a stored tree.
     *
     * @param rows in any order
     * @param stamp the stamp for the root, if nothing was stored
     * @throws DamagedTreeException if the rows do not form a valid tree
     * @throws StoreException if the root was missing and could not be stored
     */
    public static Tree load(Iterable<Row> rows, TreeStore store, LogSink log, Stamp stamp)
            throws DamagedTreeException, StoreException {
        TreeLoader loader = new TreeLoader();
        for (Row row : rows) {
            loader.add(row);
        }
        TreeState state = new TreeState(loader.finish(), store, log);
        if (state.root().version() == 0) {
            state.store(Entry.root(1, stamp.writer(), stamp.mtime()));
        } else if (!loader.hasRoot()) {
            log.log(
                    Domain.DATABASE,
                    Level.WARNING,
                    "the database has no row '__version__'; using the version of its last change, "
                            + Long.toUnsignedString(state.root().version()));
            state.store(state.root());
        }
        if (!state.guests.rebuild(state.table())) {
            throw new DamagedTreeException(
                    "memdb_recreate_vmlist failed",
                    "in a copy of the database, rename all but one of the guest's configuration files, then replace the database"
                            + " with the copy: 'UPDATE tree SET name = name || '.other' WHERE inode = …'");
        }
        state.rebuildLocks(stamp.localSeconds());
        return new Tree(state);
    }

    /** Puts {@code corosync.conf} into a new tree, as the first start on a node that has one does (spec 60 §1.3). */
    public Result importCorosyncConf(byte[] content, Stamp stamp) {
        TreePath path = TreePath.of("corosync.conf");
        Result result = apply(new Operation.Create(path), stamp);
        if (result.isOk()) {
            result = apply(new Operation.Write(path, 0, content.clone(), false), stamp);
        }
        state.counters.reset();
        modifications++;
        return result;
    }

    /** Applies an operation that the group has delivered, or rejects it as every node does. */
    public Result apply(Operation operation, Stamp stamp) {
        if (state.hasFailed()) {
            return Result.refused(Errno.EIO);
        }
        modifications++;
        Result result = operations.apply(operation, stamp);
        if (result.isOk()
                && operation instanceof Operation.Rename rename
                && (rename.to().raw().endsWith("/lrm_status")
                        || rename.to().raw().endsWith("/manager_status"))) {
            statusArrivals.put(rename.to(), stamp.localSeconds());
        }
        return result;
    }

    /** Returns when the status files of the HA managers were replaced, by {@link Stamp#localSeconds}. Those of a leader's tree have no time. */
    public Map<TreePath, Long> statusArrivals() {
        return Map.copyOf(statusArrivals);
    }

    /**
     * Applies an operation in local mode, where an expired lock is removed at once (spec 60 §2.6). Operations that a
     * cluster node does not send because they would harm pmxcfs are not applied here either.
     */
    public Result applyLocally(Operation operation, Stamp stamp) {
        Entry lock = operation instanceof Operation.SetMtime change ? unlockable(change) : null;
        if (lock == null || hasFailed()) {
            return switch (new WriteAdmission(this).decide(operation, true, stamp.localSeconds())) {
                case WriteAdmission.Answer answer -> answer.result();
                case WriteAdmission.Send send -> apply(send.awaited(), stamp);
            };
        }
        modifications++;
        return operations.mayUnlock(operation.path(), lock.lockChecksum(), stamp.localSeconds())
                ? operations.delete(operation.path(), stamp)
                : Result.refused(Errno.EACCES);
    }

    @Nullable
    Entry unlockable(Operation.SetMtime change) {
        return operations.unlockable(change);
    }

    /** Returns whether the change asks for the removal of a lock that is far from expiring, and would be refused. */
    boolean isFutileUnlock(Operation.SetMtime change, Entry lock, long localSeconds) {
        return lock.mtime() != change.mtime()
                && state.locks.wasJustRenewed(change.path(), lock.lockChecksum(), localSeconds);
    }

    /** Returns whether the member with the lowest node ID has to answer a request with {@link Operation.Unlock}. */
    public boolean mayUnlock(Operation.UnlockRequest request, long localSeconds) {
        return operations.mayUnlock(request.path(), request.checksum(), localSeconds);
    }

    /**
     * Applies the updates from the leader of a state exchange (spec 60 §4.6).
     *
     * @param own this tree's index as it was sent to the others
     * @param leader the index that this tree must have afterwards
     * @param updates the entries from the leader in order of arrival; a later one overrides an earlier one
     * @return false if the result would differ from the leader's tree, in which case the tree is unchanged and accepts
     *     no more operations; also false if the result could not be stored, in which case it accepts none until
     *     {@link #tryStoreAgain}
     */
    public boolean commitUpdates(TreeIndex own, TreeIndex leader, List<Entry> updates, long localSeconds) {
        modifications++;
        statusArrivals.clear();
        boolean isStored = !state.hasFailed()
                && state.replace(
                        new LeaderTreeUpdate(state.table(), own.missingIn(leader), updates), leader, localSeconds);
        staging.onCommit(isStored);
        return isStored;
    }

    /**
     * Limits the memory for all entries. If the group delivers a change beyond the limit, the change is not applied,
     * and the tree stays readable but accepts no more operations.
     */
    public void useAtMost(long bytes) {
        state.setMostMemory(bytes);
    }

    /**
     * Returns whether a leader's entries fit into memory in addition to the tree until they replace it. If not, the
     * tree accepts no more operations.
     *
     * @param bytes the total {@link Entry#memory} of the entries
     */
    public boolean hasMemoryFor(long bytes) {
        return !state.hasFailedForGood() && state.hasMemoryFor(bytes);
    }

    /** Works like {@link #hasMemoryFor}, and counts the bytes as {@link #memory} until {@link #releaseMemory}. */
    public boolean reserveMemory(long bytes) {
        boolean fits = hasMemoryFor(bytes);
        reservedMemory = fits ? bytes : 0;
        return fits;
    }

    /** Spools the contents of a leader's entries once they and the tree together exceed this many bytes. */
    public void spoolAbove(long bytes, ContentSpool into) {
        staging = new UpdateStaging(into, bytes);
    }

    /**
     * Returns an entry that equals the leader's and needs the least memory until {@link #commitUpdates}. It may be used only until
     * {@link #releaseMemory}, unless it has been committed.
     */
    public Entry stage(Entry update) {
        Entry own = ownCopyOf(update);
        return own != null ? own : staging.stage(update, memory());
    }

    /** Returns this tree's entry that equals another tree's, or null if there is none. */
    public @Nullable Entry ownCopyOf(Entry other) {
        Entry own = byInode(other.inode());
        return other.equals(own) ? own : null;
    }

    /** Ends the reservation and empties the spool, because the leader's entries have been applied or discarded. */
    public void releaseMemory() {
        reservedMemory = 0;
        staging.clear();
    }

    /** Returns the approximate memory of all entries and of the reservation, in bytes. */
    public long memory() {
        return state.table().memory() + reservedMemory;
    }

    /**
     * Returns a counter that grows whenever the entries, the guests or the observed files may have changed. Unlike the
     * root's version, it also covers a refused rename that has had an effect. It is local to this process.
     */
    public long modifications() {
        return modifications;
    }

    /** Sets the watcher that is notified before each change becomes visible. It replaces the previous watcher. */
    public void watch(TreeWatcher watcher) {
        state.watch(watcher);
    }

    /** Returns the entry at a path, or null. A path that passes through a file has no entry. */
    public @Nullable Entry find(TreePath path) {
        return state.table().find(path);
    }

    public @Nullable Entry byInode(long inode) {
        return state.table().byInode(inode);
    }

    /** Returns the entries of a directory, ordered by name; empty for a file. */
    public List<Entry> list(Entry directory) {
        return List.copyOf(state.table().children(directory));
    }

    /** Returns all entries, including the root, in ascending order of inode. */
    public List<Entry> entries() {
        return new ArrayList<>(state.table().ascending());
    }

    /** Returns the root, whose version, writer and time are those of the tree's last change. */
    public Entry root() {
        return state.table().root();
    }

    public TreeIndex index() {
        return TreeIndex.of(state.table());
    }

    /**
     * Returns the checksum with which nodes verify that their trees are identical (spec 60 §4.4.3). It reads all data.
     */
    public Checksum checksum() {
        MessageDigest digest = Checksum.begin();
        state.table().ascending().forEach(entry -> entry.hashInto(digest, true));
        return Checksum.finish(digest);
    }

    /**
     * Returns a hash of all entries that can also be computed from an index. Until {@link #forgetFingerprint}, each change updates it, at
     * the cost of hashing the entries that it writes.
     */
    public long fingerprint() {
        return state.table().fingerprint();
    }

    public void forgetFingerprint() {
        state.table().forgetFingerprint();
    }

    /**
     * Returns whether this is a rename that changes nothing here, but whose target pmxcfs up to 9.1.6 and Quorate up to 1.1.1 remove
     * (spec 60 §2.4.2).
     */
    public boolean removesTargetInOldReleases(Operation operation) {
        if (!(operation instanceof Operation.Rename rename)) {
            return false;
        }
        InodeTable table = state.table();
        Entry source = table.find(rename.path());
        Entry target = table.find(rename.to());
        return source != null
                && target != null
                && !table.hasChildren(target)
                && (source.inode() == target.inode() || table.hasChildren(source));
    }

    /** Returns a copy that is stored nowhere, and shares the contents of this tree's files. */
    Tree scratchCopy() {
        InodeTable table = new InodeTable(root());
        state.table().ascending().stream().skip(1).forEach(table::put);
        TreeState copy = new TreeState(table, TreeStore.NONE, LogSink.NONE);
        copy.guests.rebuild(table);
        return new Tree(copy);
    }

    public Usage usage() {
        return new Usage(state.table().bytes(), state.table().ascending().size());
    }

    public GuestList guests() {
        return state.guests;
    }

    /** Returns the entry at the path of a guest's configuration, or null if there is none. */
    public @Nullable Entry fileOf(Guest guest) {
        return GuestList.fileOf(guest, state.table());
    }

    /** Returns a copy of a guest's configuration file, or an empty array if there is none. */
    public byte[] configurationOf(Guest guest) {
        Entry file = fileOf(guest);
        return file == null ? new byte[0] : file.content();
    }

    public ObservedFiles observedFiles() {
        return state.counters;
    }

    /**
     * Returns whether a change could not be stored. Every operation then fails with EIO until {@link #tryStoreAgain} or
     * the next start.
     */
    public boolean hasFailed() {
        return state.hasFailed();
    }

    /** Returns the logged reason for which the tree {@linkplain #hasFailed has failed}. */
    public Optional<String> failure() {
        return state.failure();
    }

    /**
     * Logs that data belonging to the tree could not be stored, and fails the tree as if a change could not be stored.
     */
    public void failToStore(StoreException reason) {
        staging.onCommit(false);
        state.failToStore(reason);
    }

    /** Returns whether the tree is in a wrong state that only a restart can fix. */
    public boolean hasFailedForGood() {
        return state.hasFailedForGood();
    }

    /**
     * Checks whether changes can be stored again after a failure. The call may be slow and may write to disk.
     *
     * @return whether the tree accepts operations
     */
    public boolean tryStoreAgain() {
        return state.tryStoreAgain();
    }

    InodeTable table() {
        return state.table();
    }
}
