package org.quorate.clusterfs.commit;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.journal.TreeVersion;

/**
 * A snapshot of a commit log, as members send it to each other and as it is stored. Positions count the changes of a
 * term from 1.
 *
 * @param term the term in which the log was last extended
 * @param applied the position of the last change that was applied to the tree
 * @param hash the hash of all changes up to that position; {@link #UNKNOWN_HASH} if the tree was changed without the
 *     log
 * @param confirmed the position up to which this node knows that a majority has the same changes; at least
 *     {@code applied}
 * @param pending the changes after {@code applied}, in order
 * @param tree the state of the tree to which the pending changes belong
 * @param fork null if the tree is not known to have been changed without a majority
 */
public record CommitLogState(
        Term term,
        long applied,
        long hash,
        long confirmed,
        List<ProposedChange> pending,
        TreeVersion tree,
        @Nullable TreeFork fork,
        TreeLineage lineage) {

    /** The placeholder for an unknown hash. Two logs that both have it are not considered equal. */
    public static final long UNKNOWN_HASH = 0;

    /**
     * A period in which one group of members may write.
     *
     * @param number is higher than that of every term in which one of the members took part before
     * @param isOfMajority whether the group had {@link WriteAuthority#MAJORITY}
     */
    public record Term(long number, boolean isOfMajority) {
        /** The term of a tree that was not written through the log. */
        public static final Term NONE = new Term(0, false);
    }

    /** Copies the list. */
    public CommitLogState {
        pending = List.copyOf(pending);
    }

    /** Returns the state of a tree whose history the log does not know. */
    public static CommitLogState unknown(TreeVersion tree, @Nullable TreeFork fork) {
        return new CommitLogState(Term.NONE, 0, UNKNOWN_HASH, 0, List.of(), tree, fork, TreeLineage.UNKNOWN);
    }

    /** Returns the log with which a new term begins. Its pending changes have to be acknowledged again. */
    public CommitLogState inTerm(Term next) {
        return new CommitLogState(next, 0, hash, 0, pending, tree, fork, lineage);
    }

    public CommitLogState withFork(@Nullable TreeFork next) {
        return new CommitLogState(term, applied, hash, confirmed, pending, tree, next, lineage);
    }

    public CommitLogState withLineage(TreeLineage next) {
        return new CommitLogState(term, applied, hash, confirmed, pending, tree, fork, next);
    }

    /** Returns the version, unsigned, that the tree has if all pending changes succeed. */
    public long reach() {
        return tree.version() + pending.size();
    }

    /**
     * Returns the fork that the tree has in a group with this authority.
     *
     * @param id the ID to use if a fork begins now
     */
    public @Nullable TreeFork forkUnder(WriteAuthority authority, long id) {
        TreeFork open = openFork();
        return switch (authority) {
            case NONE -> fork;
            case FORCED -> open != null && open.isForced() ? open : forked(id, TreeFork.Kind.FORCED);
            case QUORUM -> open != null && tree.version() != open.base() ? open : forked(id, TreeFork.Kind.QUORUM);
            // A forced fork is accepted only when the members have acknowledged that they have the tree, because it
            // must yield until then.
            case MAJORITY -> open == null || open.isForced() ? fork : open.acceptedAt(tree.version());
        };
    }

    private TreeFork forked(long id, TreeFork.Kind kind) {
        return new TreeFork(id, kind, tree.version(), term.number(), hashes(), (int) (confirmed - applied));
    }

    private @Nullable TreeFork openFork() {
        return fork == null || fork.kind() == TreeFork.Kind.ACCEPTED ? null : fork;
    }

    /**
     * Returns the last version that this tree has in common with a leader's, if the forks show that it has changes which the leader lacks.
     *
     * @param leaders the fork of the leader's tree
     */
    public OptionalLong divergenceFrom(@Nullable TreeFork leaders) {
        TreeFork own = openFork();
        if (own != null && leaders != null && own.id() == leaders.id()) {
            return leaders.kind() == TreeFork.Kind.ACCEPTED ? ifAheadOf(leaders) : OptionalLong.empty();
        }
        if (leaders != null && leaders.inherits(hash) && (own == null || own.kind() == TreeFork.Kind.QUORUM)) {
            return OptionalLong.empty();
        }
        if (own != null && ifAheadOf(own).isPresent()) {
            return ifAheadOf(own);
        }
        return leaders == null || leaders.kind() == TreeFork.Kind.ACCEPTED ? OptionalLong.empty() : ifAheadOf(leaders);
    }

    private OptionalLong ifAheadOf(TreeFork point) {
        return Long.compareUnsigned(tree.version(), point.base()) > 0
                ? OptionalLong.of(point.base())
                : OptionalLong.empty();
    }

    /** Returns the hash at {@code applied}, followed by the hash after each pending change. */
    List<Long> hashes() {
        List<Long> hashes = new ArrayList<>(List.of(hash));
        pending.forEach(proposedChange -> hashes.add(proposedChange.hashAfter(hashes.getLast())));
        return hashes;
    }

    /** Returns the state after the first {@code count} pending changes were applied and gave the tree {@code result}. */
    CommitLogState skip(int count, TreeVersion result) {
        return new CommitLogState(
                term,
                applied + count,
                hashes().get(count),
                Math.max(confirmed, applied + count),
                pending.subList(count, pending.size()),
                result,
                fork,
                lineage);
    }
}
