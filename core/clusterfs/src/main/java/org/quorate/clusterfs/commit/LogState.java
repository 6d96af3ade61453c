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
public record LogState(
        Term term,
        long applied,
        long hash,
        long confirmed,
        List<Proposal> pending,
        TreeVersion tree,
        @Nullable Fork fork) {

    /** The placeholder for an unknown hash. Two logs that both have it are not considered equal. */
    public static final long UNKNOWN_HASH = 0;

    /**
     * A period in which one group of members may write.
     *
     * @param number is higher than that of every term in which one of the members took part before
     * @param isOfMajority whether the group had {@link Authority#MAJORITY}
     */
    public record Term(long number, boolean isOfMajority) {
        /** The term of a tree that was not written through the log. */
        public static final Term NONE = new Term(0, false);
    }

    /** Copies the list. */
    public LogState {
        pending = List.copyOf(pending);
    }

    /** Returns the state of a tree whose history the log does not know. */
    public static LogState unknown(TreeVersion tree, @Nullable Fork fork) {
        return new LogState(Term.NONE, 0, UNKNOWN_HASH, 0, List.of(), tree, fork);
    }

    /** Returns the log with which a new term begins. Its pending changes have to be acknowledged again. */
    public LogState inTerm(Term next) {
        return new LogState(next, 0, hash, 0, pending, tree, fork);
    }

    public LogState withFork(@Nullable Fork next) {
        return new LogState(term, applied, hash, confirmed, pending, tree, next);
    }

    /**
     * Returns the fork that the tree has in a group with this authority.
     *
     * @param id the ID to use if a fork begins now
     */
    public @Nullable Fork forkUnder(Authority authority, long id) {
        Fork open = openFork();
        return switch (authority) {
            case NONE -> fork;
            case FORCED -> open != null && open.isForced() ? open : forked(id, Fork.Kind.FORCED);
            case QUORUM -> open != null && tree.version() != open.base() ? open : forked(id, Fork.Kind.QUORUM);
            // A forced fork is accepted only when the members have acknowledged that they have the tree, because it
            // must yield until then.
            case MAJORITY -> open == null || open.isForced() ? fork : open.acceptedAt(tree.version());
        };
    }

    private Fork forked(long id, Fork.Kind kind) {
        return new Fork(id, kind, tree.version(), term.number(), hashes(), (int) (confirmed - applied));
    }

    private @Nullable Fork openFork() {
        return fork == null || fork.kind() == Fork.Kind.ACCEPTED ? null : fork;
    }

    /**
     * Returns the last version that this tree has in common with a leader's, if the forks show that it has changes which the leader lacks.
     *
     * @param leaders the fork of the leader's tree
     */
    public OptionalLong divergenceFrom(@Nullable Fork leaders) {
        Fork own = openFork();
        if (own != null && leaders != null && own.id() == leaders.id()) {
            return leaders.kind() == Fork.Kind.ACCEPTED ? ifAheadOf(leaders) : OptionalLong.empty();
        }
        if (leaders != null && leaders.inherits(hash) && (own == null || own.kind() == Fork.Kind.QUORUM)) {
            return OptionalLong.empty();
        }
        if (own != null && ifAheadOf(own).isPresent()) {
            return ifAheadOf(own);
        }
        return leaders == null || leaders.kind() == Fork.Kind.ACCEPTED ? OptionalLong.empty() : ifAheadOf(leaders);
    }

    private OptionalLong ifAheadOf(Fork point) {
        return Long.compareUnsigned(tree.version(), point.base()) > 0
                ? OptionalLong.of(point.base())
                : OptionalLong.empty();
    }

    /** Returns the hash at {@code applied}, followed by the hash after each pending change. */
    List<Long> hashes() {
        List<Long> hashes = new ArrayList<>(List.of(hash));
        pending.forEach(proposal -> hashes.add(proposal.hashAfter(hashes.getLast())));
        return hashes;
    }

    /** Returns the state after the first {@code count} pending changes were applied and gave the tree {@code result}. */
    LogState skip(int count, TreeVersion result) {
        return new LogState(
                term,
                applied + count,
                hashes().get(count),
                Math.max(confirmed, applied + count),
                pending.subList(count, pending.size()),
                result,
                fork);
    }
}
