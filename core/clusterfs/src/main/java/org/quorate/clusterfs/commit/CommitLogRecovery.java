package org.quorate.clusterfs.commit;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.clusterfs.journal.TreeVersion;

/**
 * Decides from the commit logs of a new group's members whose tree must not lead, and which pending changes are carried
 * over. Every member computes the same result.
 */
public final class CommitLogRecovery {
    /** The order in which pmxcfs chooses a leader (spec 60 §4.6). */
    private static final Comparator<TreeVersion> NEWER = Comparator.comparing(
                    TreeVersion::version, Long::compareUnsigned)
            .thenComparing(TreeVersion::mtime, Integer::compareUnsigned);

    /**
     * Orders logs by completeness. A log with nothing pending has nothing to protect, whatever its term. Within one
     * term, every log has all changes that every member acknowledged, and the log that is confirmed furthest has all
     * changes that a majority confirmed.
     */
    private static final Comparator<CommitLogState> MORE_COMPLETE = Comparator.comparing(
                    (CommitLogState log) -> !log.pending().isEmpty())
            .thenComparingLong(log -> log.term().number())
            .thenComparingLong(CommitLogState::confirmed)
            .thenComparingLong(log -> log.applied() + log.pending().size());

    private final List<CommitLogState> logs;
    private final List<CommitLogState> withoutLog;

    /** The trees whose last changes a majority has lost in a power failure, and has written others in place of. */
    private final Set<TreeVersion> superseded = new HashSet<>();

    /**
     * Creates the recovery for one state exchange.
     *
     * @param logs the logs of the members that have one, in ascending order of member; at least one
     * @param others the trees of the members that have no commit log
     * @param current the trees of the members that come from a quorate group, which no tree on a disk supersedes
     */
    public CommitLogRecovery(List<CommitLogState> logs, Collection<TreeVersion> others, Set<TreeVersion> current) {
        this.logs = List.copyOf(logs);
        this.withoutLog =
                others.stream().map(tree -> CommitLogState.unknown(tree, null)).toList();
        logs.stream()
                .filter(log -> !current.contains(log.tree()) && hasNewestLineageOfItsTree(log) && isSuperseded(log))
                .forEach(log -> superseded.add(log.tree()));
        if (logs.stream().allMatch(this::yields)) {
            // The lineages contradict each other, so the versions decide.
            superseded.clear();
        }
    }

    /**
     * A and B have the same tree, but a power failure has erased the last recovery from A's lineage. By that lineage the tree
     * would look like an old tail, and be discarded. So the newer lineage of B speaks for both.
     */
    private boolean hasNewestLineageOfItsTree(CommitLogState log) {
        return logs.stream()
                .filter(other -> other.tree().equals(log.tree()))
                .noneMatch(other -> other.lineage().term() > log.lineage().term());
    }

    /**
     * All lose power, and C's disk has ten changes that nobody synced. A and B boot without them, and write and sync two others.
     * C's tree has the higher version, but must not replace theirs.
     */
    private boolean isSuperseded(CommitLogState log) {
        return logs.stream()
                .filter(other -> !other.tree().equals(log.tree()) && !TreeFork.isPresentAndForced(other.fork()))
                .anyMatch(other -> TreeLineage.supersedes(withoutRefused(other), log));
    }

    /**
     * A and B log one change, which A has already applied and refused. It is still pending on B, but will never be a write, so it
     * must not cost C a longer tree.
     */
    private CommitLogState withoutRefused(CommitLogState log) {
        int refused = logs.stream()
                .filter(other -> other.tree().equals(log.tree()) && other.hash() != CommitLogState.UNKNOWN_HASH)
                .mapToInt(other -> log.hashes().indexOf(other.hash()))
                .reduce(0, Math::max);
        return log.skip(refused, log.tree());
    }

    /**
     * Returns whether a member's tree must not lead, because it lacks something that a quorum wrote: it was changed without a
     * quorum, or it is superseded. At least one member does not yield.
     */
    public boolean yields(CommitLogState log) {
        return superseded.contains(log.tree()) || isForcedAndIncomplete(log);
    }

    /**
     * A is cut off, and writes with lowered votes while B and C write as a majority. However many changes A makes, its tree must
     * not replace theirs. If they have written nothing, A's tree lacks nothing, and its changes are kept.
     */
    private boolean isForcedAndIncomplete(CommitLogState log) {
        TreeFork fork = log.fork();
        return fork != null
                && fork.isForced()
                && Stream.concat(logs.stream(), withoutLog.stream())
                        .anyMatch(other -> !other.tree().equals(log.tree()) && isMissingIn(fork, other));
    }

    private static boolean isMissingIn(TreeFork fork, CommitLogState other) {
        TreeFork theirs = other.fork();
        if (theirs != null && theirs.isForced()) {
            return outranks(theirs, fork);
        }
        // An absent node may have committed a pending change. If the fork's node was in that term and lacks the change,
        // the change can have been committed only if it was confirmed.
        int pending = other.term().number() > fork.term()
                ? other.pending().size()
                : (int) (other.confirmed() - other.applied());
        long common = theirs != null && theirs.id() == fork.id() ? theirs.base() : fork.base();
        return Long.compareUnsigned(other.tree().version() + pending, common) > 0
                && !fork.inherits(other.hashes().get(pending));
    }

    /** Returns whether one forced tree outranks another. The tree with the later write by a real quorum wins. */
    private static boolean outranks(TreeFork one, TreeFork other) {
        int byBase = Long.compareUnsigned(one.lastOfQuorum(), other.lastOfQuorum());
        if (byBase != 0) {
            return byBase > 0;
        }
        int byKind = one.kind().compareTo(other.kind());
        // An absent node may have committed a pending change, in a term that the other side missed.
        boolean hadPending = one.inherited().size() > 1;
        return byKind > 0 || (byKind == 0 && hadPending && one.term() > other.term());
    }

    /**
     * Returns the version up to which a member has to apply its pending changes, because the best tree includes some of
     * them and its log does not say which. This happens after a power failure of the node with that tree. The result is
     * empty in all other cases.
     */
    public OptionalLong catchUp(CommitLogState log) {
        CommitLogState best = best().orElse(log);
        TreeVersion tree = best.tree();
        long behind = tree.version() - log.tree().version();
        boolean hasSome = best.hash() == CommitLogState.UNKNOWN_HASH
                && behind > 0
                && log.pending().stream()
                        .skip(behind - 1)
                        .anyMatch(change ->
                                change.sender().nodeId() == tree.writer() && change.rootMtime() == tree.mtime());
        return hasSome ? OptionalLong.of(tree.version()) : OptionalLong.empty();
    }

    /** Returns how many of a member's pending changes lead to the best tree; 0 if it has that tree, yields, or cannot reach it. */
    public int behindBest(CommitLogState log) {
        return best().filter(best -> !yields(log))
                .flatMap(best -> rebased(log, best))
                .map(rest -> log.pending().size() - rest.pending().size())
                .orElse(0);
    }

    /** Returns the log of the member that has the best tree, unless a member without a log has a tree of a higher version. */
    public Optional<CommitLogState> best() {
        return logs.stream()
                .filter(log -> !yields(log))
                .max(Comparator.comparing(CommitLogState::tree, NEWER))
                .filter(best -> withoutLog.stream()
                        .allMatch(other -> Long.compareUnsigned(
                                        other.tree().version(), best.tree().version())
                                <= 0));
    }

    /** Returns the log that continues the leader's tree. It has every change that may have been committed and that this tree lacks. */
    public CommitLogState continuing(CommitLogState leader) {
        List<CommitLogState> candidates =
                logs.stream().flatMap(log -> rebased(log, leader).stream()).toList();
        // A stores a change that nobody else gets, and is cut off. B and C begin a term without it, and callers read
        // the files without it. When A returns, its change must not be applied after all. A majority's term begins with
        // everything that earlier majorities committed, so any other change that is pending from those terms is
        // obsolete.
        long latestMajority = candidates.stream()
                .map(CommitLogState::term)
                .filter(CommitLogState.Term::isOfMajority)
                .mapToLong(CommitLogState.Term::number)
                .max()
                .orElse(0);
        TreeLineage lineage = candidates.stream()
                .map(CommitLogState::lineage)
                .max(Comparator.comparingLong(TreeLineage::term))
                .orElse(leader.lineage());
        return candidates.stream()
                .filter(log -> !log.term().isOfMajority() || log.term().number() == latestMajority)
                .max(MORE_COMPLETE)
                .orElse(leader)
                .withFork(leader.fork())
                .withLineage(lineage);
    }

    /** Returns the part of a log that goes beyond the leader's tree, or empty if the log does not reach that tree. */
    private static Optional<CommitLogState> rebased(CommitLogState log, CommitLogState leader) {
        if (log.tree().equals(leader.tree())) {
            return Optional.of(log);
        }
        int applied =
                leader.hash() == CommitLogState.UNKNOWN_HASH ? -1 : log.hashes().indexOf(leader.hash());
        return applied > 0 ? Optional.of(log.skip(applied, leader.tree())) : Optional.empty();
    }
}
