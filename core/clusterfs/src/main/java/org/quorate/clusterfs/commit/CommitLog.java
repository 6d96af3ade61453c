package org.quorate.clusterfs.commit;

import static org.quorate.clusterfs.commit.TreeFork.isPresentAndForced;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.quorate.base.BrokenInvariantException;
import org.quorate.clusterfs.journal.TreeVersion;
import org.quorate.clusterfs.tree.ClusterId;
import org.quorate.clusterfs.tree.StoreException;
import org.quorate.clusterfs.tree.Tree;

/**
 * The commit log of this node's tree. Each method that changes the log returns only when the change would survive a
 * kill of the process. The log is confined to one thread.
 *
 * <p>If a method throws {@link StoreException}, the log in memory is still correct, but the caller must not report its
 * state to other members.
 */
public final class CommitLog {
    /** No cluster reaches this term number, so one at or above it is damage, and is ignored. */
    public static final long TERM_LIMIT = 1L << 62;

    /** The file is rewritten when this many bytes have been appended to it. */
    private static final int COMPACT_AFTER_BYTES = 4 << 20;

    /** When this many changes or this many bytes are pending, new changes are held back on the nodes that make them. */
    private static final int MOST_PENDING = 1024;

    private static final int MOST_PENDING_BYTES = 16 << 20;

    private record Pending(ProposedChange proposal, long hash) {}

    private final Tree tree;
    private final CommitLogStorage storage;
    private final List<Pending> pending = new ArrayList<>();
    private long pendingBytes;
    private long promised;
    private CommitLogState.Term term = CommitLogState.Term.NONE;
    private long applied;
    private long hash;
    private long confirmed;
    private @Nullable TreeFork fork;
    private TreeLineage lineage = TreeLineage.UNKNOWN;
    private LastTerm lastTerm = LastTerm.NONE;

    /** Whether the file ends with a whole record and agrees with this object, so that records can be appended. */
    private boolean isFileCurrent;

    private long appendedBytes;
    private long oldestAtLastCall;
    private long syncedHash;

    private CommitLog(Tree tree, CommitLogStorage storage) {
        this.tree = tree;
        this.storage = storage;
    }

    /**
     * Reads the log that belongs to a tree which has just been loaded. Nothing is written yet.
     *
     * @throws StoreException if the file exists and cannot be read
     */
    public static CommitLog open(Tree tree, CommitLogStorage storage) throws StoreException {
        CommitLog log = new CommitLog(tree, storage);
        CommitLogRecords records = new CommitLogRecords(storage.read());
        log.promised = records.promised();
        log.lastTerm = records.lastTerm();
        log.set(records.stateFor(log.treeVersion()));
        return log;
    }

    private TreeVersion treeVersion() {
        return TreeVersion.of(tree.root());
    }

    private void set(CommitLogState state) {
        term = state.term();
        applied = state.applied();
        hash = state.hash();
        confirmed = state.confirmed();
        fork = state.fork();
        lineage = state.lineage();
        pending.clear();
        pendingBytes = 0;
        state.pending().forEach(this::add);
    }

    private void add(ProposedChange proposedChange) {
        pending.add(new Pending(proposedChange, proposedChange.hashAfter(hashAt(end()))));
        pendingBytes += proposedChange.message().body().length;
    }

    /**
     * Returns the state by which this tree is compared with others. A and B have lost their databases, and generate a cluster ID before C
     * returns. By their lineage, that write of a majority would supersede all files of C. So a tree with no other write has none.
     */
    public CommitLogState state() {
        boolean hasOnlyId = ClusterId.isOnlyChangeOf(tree)
                && (tree.find(ClusterId.PATH) != null || !pending.isEmpty())
                && pending.stream()
                        .allMatch(each -> each.proposal().operation(tree).path().equals(ClusterId.PATH));
        return hasOnlyId ? stored().withLineage(TreeLineage.UNKNOWN) : stored();
    }

    private CommitLogState stored() {
        List<ProposedChange> proposals = pending.stream().map(Pending::proposal).toList();
        return new CommitLogState(term, applied, hash, confirmed, proposals, treeVersion(), fork, lineage);
    }

    /** Forgets the tree's past, because another program has changed or replaced the database. Nothing is written yet. */
    public void forgetLineage() {
        lineage = TreeLineage.UNKNOWN;
        // If the witness vouched for an older copy of the database, that copy would replace the peer's newer files.
        lastTerm = lastTerm.with(new LastTerm.Witness(0, lastTerm.witness().sharedTerm()));
        isFileCurrent = false;
    }

    public LastTerm lastTerm() {
        return lastTerm;
    }

    /** Returns the term of {@link #state}, without copying the pending changes. */
    public CommitLogState.Term term() {
        return term;
    }

    /** Returns the highest term number in which this node has agreed to take part. */
    public long promised() {
        return promised;
    }

    /** Returns the position of the last change that was applied to the tree. */
    public long applied() {
        return applied;
    }

    /** Returns the position of the last change that was received. */
    public long end() {
        return applied + pending.size();
    }

    /**
     * Returns the hash of the log up to a position.
     *
     * @param position from {@link #applied} to {@link #end}
     */
    public long hashAt(long position) {
        return position == applied
                ? hash
                : pending.get((int) (position - applied - 1)).hash();
    }

    /** Returns an acknowledgement of everything in the log. */
    public CommitAck ack() {
        return new CommitAck(end(), hashAt(end()), confirmed);
    }

    /** Returns the pending change at a position above {@link #applied}, and up to {@link #end}. */
    public ProposedChange changeAt(long position) {
        return pending.get((int) (position - applied - 1)).proposal();
    }

    /** Returns the tree's fork, or null if the tree is not known to have been changed without a majority. */
    public @Nullable TreeFork fork() {
        return fork;
    }

    /** Returns whether this node should hold back new changes until some are committed. */
    public boolean isFull() {
        return pending.size() >= MOST_PENDING || pendingBytes >= MOST_PENDING_BYTES;
    }

    /** Agrees to take part in a term, so that no later group with this node chooses the same number. */
    public void promise(long number, LastTerm next) throws StoreException {
        BrokenInvariantException.require(
                number >= promised || promised >= TERM_LIMIT, "the promised term never decreases", this);
        promised = number;
        setLastTerm(next);
    }

    public void setLastTerm(LastTerm next) throws StoreException {
        lastTerm = next;
        write(CommitLogRecords.promised(promised, lastTerm));
    }

    public void append(ProposedChange proposedChange) throws StoreException {
        add(proposedChange);
        write(CommitLogRecords.received(proposedChange));
    }

    /** Records that a majority has the log up to a position, which is at most {@link #end}. */
    public void confirm(long position) throws StoreException {
        BrokenInvariantException.require(position <= end(), "a member confirms only what it has stored", this);
        if (position > confirmed) {
            confirmed = position;
            write(CommitLogRecords.confirmed(position));
        }
    }

    /** Records that the first pending change has been applied to the tree. */
    public void markApplied() throws StoreException {
        BrokenInvariantException.require(!pending.isEmpty(), "only a stored change is applied", this);
        Pending first = pending.removeFirst();
        pendingBytes -= first.proposal().message().body().length;
        hash = first.hash();
        confirmed = Math.max(confirmed, ++applied);
        write(CommitLogRecords.applied(treeVersion()));
        if (lineage.isLastCarried(term, applied)) {
            adopt(stored().withLineage(lineage.carriedUpTo(tree.root().version())));
        }
    }

    /**
     * Stores the log that will be valid once the leader's tree has replaced this one, in case the process is killed
     * before {@link #adopt}.
     */
    public void prepareTakeover(CommitLogState next) throws StoreException {
        ensureStored();
        append(CommitLogRecords.takeover(next), false);
    }

    /** Replaces the whole log with one that belongs to the current tree. */
    public void adopt(CommitLogState next) throws StoreException {
        // A writes with lowered votes, and loses power. If its disk had the changes but not the fork, its tree could
        // replace that of the real majority. If the fork's end were lost, an accepted tree would yield. So the file is
        // rewritten and synced.
        isFileCurrent &=
                Objects.equals(fork, next.fork()) || !(isPresentAndForced(fork) || isPresentAndForced(next.fork()));
        set(next);
        write(CommitLogRecords.state(promised, next, lastTerm));
    }

    public void setFork(@Nullable TreeFork next) throws StoreException {
        if (!Objects.equals(fork, next)) {
            adopt(stored().withFork(next));
        }
    }

    /**
     * Has the file synced if a change has been pending since the last call. The caller runs this about once a second.
     * Changes that do not stall reach the tree's write-ahead log at once, and that log is synced separately.
     */
    public void syncIfStalled(Runnable startSync) {
        long oldest = pending.isEmpty()
                ? CommitLogState.UNKNOWN_HASH
                : pending.getFirst().hash();
        if (!pending.isEmpty() && oldest == oldestAtLastCall && hashAt(end()) != syncedHash) {
            startSync.run();
            syncedHash = hashAt(end());
        }
        oldestAtLastCall = oldest;
    }

    /**
     * Prepares the tree of a cluster for changes in local mode. The pending changes are applied first, because another node may have
     * acknowledged them.
     *
     * @param id a number that no other node chooses
     * @param localSeconds this node's monotonic clock
     */
    public void enterLocalMode(long id, long localSeconds) throws StoreException {
        setFork(stored().forkUnder(WriteAuthority.FORCED, id));
        while (!pending.isEmpty()) {
            ProposedChange first = changeAt(applied + 1);
            var _ = tree.apply(first.operation(tree), first.stamp(localSeconds));
            if (tree.hasFailed()) {
                throw new StoreException("a pending change cannot be applied to the database");
            }
            markApplied();
        }
    }

    /** Returns when the file would survive a power failure. */
    public void sync() throws StoreException {
        ensureStored();
        append(new byte[0], true);
    }

    /** Rewrites the file if it has not been written yet, or if writing has failed. */
    public void ensureStored() throws StoreException {
        if (!isFileCurrent) {
            storage.replace(CommitLogRecords.state(promised, stored(), lastTerm));
            isFileCurrent = true;
            appendedBytes = 0;
        }
    }

    /** Stores a change that has already been made in memory. */
    private void write(byte[] record) throws StoreException {
        if (isFileCurrent) {
            append(record, false);
        } else {
            ensureStored();
        }
        if (appendedBytes >= COMPACT_AFTER_BYTES + pendingBytes) {
            isFileCurrent = false;
            storage.compact(CommitLogRecords.state(promised, stored(), lastTerm));
            isFileCurrent = true;
            appendedBytes = 0;
        }
    }

    private void append(byte[] record, boolean isDurable) throws StoreException {
        isFileCurrent = false;
        // After a power failure a forced fork is recognized only if the tree is at most one change ahead of the log.
        storage.append(record, isDurable || isPresentAndForced(fork));
        isFileCurrent = true;
        appendedBytes += record.length;
    }

    @Override
    public String toString() {
        return "promised %d, term %d, applied %d, confirmed %d, end %d, %s"
                .formatted(promised, term.number(), applied, confirmed, end(), lastTerm);
    }
}
