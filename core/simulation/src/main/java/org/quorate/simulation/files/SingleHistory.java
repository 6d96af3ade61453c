package org.quorate.simulation.files;

import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.commit.CommitLog;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.simulation.InvariantViolation;
import org.quorate.simulation.SimulatedNode;
import org.quorate.simulation.files.TreeStateAncestry.TreeRevision;

/**
 * Checks that there is no split brain, and that no visible change is rolled back (docs/internals/filesystem-guarantees.md#what-can-be-lost). This
 * is checked whenever a tree changes:
 *
 * <ul>
 *   <li>A change is applied for the first time only by a quorate group, and only when all its members, or nodes with a
 *       majority of the votes, have stored it.
 *   <li>No two changes continue the same state of the tree.
 *   <li>A tree is replaced only by one that descends from it.
 * </ul>
 *
 * <p>The exceptions are the documented ones. A group may write without a change if those of its nodes that had stored
 * the change have lost it with their power, or if none had stored it and there is a {@link StaleWriteCause}.
 *
 * <p>A mixed group applies a change on delivery, so the first rule does not hold in it, and all its members count as
 * having the change. A script that breaks the ring of such a group can therefore show how pmxcfs loses a write.
 */
final class SingleHistory {

    /**
     * The first application of a change.
     *
     * @param keepers the nodes that had stored the change by then
     */
    private record Commit(TreeRevision result, long hash, Origin origin, Set<Integer> keepers) {}

    /**
     * The group in which a change was first stored. A later group may carry it over and commit it.
     *
     * @param founders the group, and the nodes with which it has begun terms since its previous change
     */
    private record Origin(long atNanos, Set<Integer> group, Set<Integer> founders, Set<StaleWriteCause> causes) {}

    private final FileSystemSimulation all;
    private final Map<TreeRevision, Commit> commits = new HashMap<>();

    private final Map<Long, Origin> origins = new HashMap<>();
    private final Set<CpgProcessId> withoutCommitLog = new HashSet<>();

    SingleHistory(FileSystemSimulation all) {
        this.all = all;
    }

    void hasNoCommitLog(CpgProcessId process) {
        withoutCommitLog.add(process);
    }

    /** Records the changes that are pending in the commit log of a process. */
    void noteLog(SimulatedPmxcfsProcess process) {
        CommitLog log = process.commitLog();
        if (log != null) {
            ReplicaHistory replica = replica(process.nodeId());
            replica.noteTerm(log);
            for (long position = log.applied() + 1; position <= log.end(); position++) {
                long hash = log.hashAt(position);
                if (!replica.hasLogged(hash)) {
                    origins.computeIfAbsent(hash, _ -> originIn(process));
                    replica.logged(hash, all.nowNanos());
                }
            }
        }
    }

    boolean isMixed(SimulatedPmxcfsProcess process) {
        return !withoutCommitLog.isEmpty() && process.members().stream().anyMatch(withoutCommitLog::contains);
    }

    private ReplicaHistory replica(int nodeId) {
        return all.machine(nodeId).history();
    }

    private Origin originIn(SimulatedPmxcfsProcess process) {
        Set<Integer> group = process.memberNodes();
        Set<Integer> founders = new HashSet<>(group);
        group.forEach(node -> founders.addAll(replica(node).membersSinceLastChange()));
        Set<StaleWriteCause> causes = EnumSet.noneOf(StaleWriteCause.class);
        founders.forEach(node -> causes.addAll(replica(node).causes()));
        if (founders.stream().anyMatch(node -> replica(node).hasForgottenJoin(founders))) {
            causes.add(StaleWriteCause.FORGOTTEN_JOIN);
        }
        noteMissed(process, group);
        return new Origin(all.nowNanos(), group, founders, causes);
    }

    /** Records that all but these nodes miss a change of a process's group. */
    private void noteMissed(SimulatedPmxcfsProcess process, Set<Integer> having) {
        List<Integer> ring = process.ringNodes();
        all.cluster().nodes().stream()
                .map(SimulatedNode::nodeId)
                .filter(node -> !having.contains(node))
                .forEach(node -> replica(node).missedChange(process.memberNodes(), ring, ring.contains(node)));
    }

    private Commit commitOf(SimulatedPmxcfsProcess process, TreeRevision result) {
        CommitLog log = process.commitLog();
        if (log == null || isMixed(process)) {
            process.memberNodes().forEach(node -> replica(node).add(StaleWriteCause.MIXED_GROUP));
            return new Commit(result, 0, originIn(process), process.memberNodes());
        }
        noteLog(process);
        long hash = log.end() > log.applied() ? log.hashAt(log.applied() + 1) : 0;
        Origin origin = origins.computeIfAbsent(hash, _ -> originIn(process));
        Set<Integer> keepers = new TreeSet<>();
        all.machines().stream()
                .filter(machine -> machine.history().hasLogged(hash))
                .forEach(machine -> keepers.add(machine.node().nodeId()));
        if (!process.memberNodes().containsAll(origin.group())) {
            // A member has left before the commit, perhaps without the change.
            Set<Integer> having = new HashSet<>(keepers);
            having.addAll(process.memberNodes());
            noteMissed(process, having);
            // A node that was paused with a pending change commits it later, with the vote that has moved back to it.
            if (replica(process.nodeId()).causes().contains(StaleWriteCause.MOVED_VOTE)
                    && process.memberNodes().containsAll(keepers)) {
                origin = originIn(process);
            }
        }
        if (keepers.size() == all.machines().size() && all.isWhole()) {
            keepers.forEach(node -> replica(node).allHaveCaughtUp());
        }
        return new Commit(result, hash, origin, keepers);
    }

    /**
     * Checks a change that a process is storing, and which gives its tree this state. Returns null if nothing is wrong.
     */
    @Nullable
    InvariantViolation applied(SimulatedPmxcfsProcess process, TreeRevision treeRevision) {
        if (commits.containsKey(treeRevision)) {
            return null;
        }
        Set<Integer> group = process.memberNodes();
        Commit commit = commitOf(process, treeRevision);
        Set<Integer> keepers = commit.keepers();
        commits.put(treeRevision, commit);
        if (!process.groups().wasGroupQuorate()) {
            return violation("node %d shows version %d, which the group %s has made without quorum"
                    .formatted(process.nodeId(), treeRevision.version(), group));
        }
        if (!keepers.containsAll(group) && !all.isMajorityOf(keepers)) {
            return violation("node %d shows version %d, which only nodes %s of the group %s have stored"
                    .formatted(process.nodeId(), treeRevision.version(), keepers, group));
        }
        for (TreeRevision rival : treeRevision.siblings()) {
            Commit other = commits.get(rival);
            if (other != null && !mayDiverge(treeRevision, rival)) {
                return violation("nodes %s and nodes %s have each made a version %d of their own"
                        .formatted(group, other.origin().group(), treeRevision.version()));
            }
        }
        return null;
    }

    /** Checks the replacement of a node's tree with a leader's. Returns null if nothing is wrong. */
    @Nullable
    InvariantViolation replaced(int nodeId, TreeRevision own, TreeRevision taken) {
        if (replica(nodeId).hasLostLineage() && own.comesFrom(taken)) {
            // These unsynced changes look like a tail from before the recovery that the node has forgotten.
            replica(nodeId).gaveUpTail(taken);
            return null;
        }
        all.machines().stream()
                .filter(source -> source.store().state().equals(taken))
                .forEach(source -> replica(nodeId).tookTreeOf(source.history()));
        return taken.comesFrom(own) || mayReplace(taken, own) || mayPendingChangeReplace(taken, own)
                ? null
                : violation("node %d had shown version %d, and version %d, which lacks it, has replaced it"
                        .formatted(nodeId, own.version(), taken.version()));
    }

    /** Works like {@link #mayReplace} for a winner whose first change of its own is logged, but not yet applied. */
    private boolean mayPendingChangeReplace(TreeRevision winner, TreeRevision loser) {
        Commit lost = loser.comesFrom(winner) ? commits.get(loser.firstChangeAfter(winner)) : null;
        return lost != null
                && all.machines().stream()
                        .filter(machine -> machine.store().state().equals(winner))
                        .flatMap(machine -> Stream.ofNullable(machine.process()))
                        .flatMap(process -> Stream.ofNullable(process.commitLog()))
                        .flatMap(log -> ReplicaHistory.pendingIn(log).stream())
                        .flatMap(hash -> Stream.ofNullable(origins.get(hash)))
                        .anyMatch(origin -> isWithout(origin, lost));
    }

    /**
     * Returns whether the documented exception lets one state of the tree replace another that it does not descend
     * from.
     */
    boolean mayReplace(TreeRevision winner, TreeRevision loser) {
        TreeRevision common = winner.commonWith(loser);
        TreeRevision lost = loser.firstChangeAfter(common);
        TreeRevision won = winner.firstChangeAfter(common);
        // Each machine begins with an empty tree of its own.
        return lost == null || (won != null && (mayMissAll(won, common, loser) || mayMissAll(lost, common, winner)));
    }

    /**
     * Returns whether a change may have been made without another branch. Power losses excuse only those changes of the
     * branch that the group's nodes had stored, and not what other nodes went on to write.
     */
    private boolean mayMissAll(TreeRevision change, @Nullable TreeRevision common, TreeRevision branch) {
        Commit own = commits.get(change);
        Commit missed = commits.get(branch.firstChangeAfter(common));
        if (own == null || missed == null || !isWithout(own.origin(), missed)) {
            return false;
        }
        while (missed != null && !Collections.disjoint(own.origin().group(), missed.keepers())) {
            missed = commits.get(branch.firstChangeAfter(missed.result()));
        }
        return missed == null || isWithout(own.origin(), missed) || isWithout(missed.origin(), own);
    }

    /** Returns whether two states are on different sides of a divergence that the documented exception allows. */
    boolean haveDiverged(TreeRevision one, TreeRevision other) {
        return !one.comesFrom(other) && !other.comesFrom(one) && mayReplace(one, other);
    }

    private boolean mayDiverge(TreeRevision one, TreeRevision other) {
        Commit a = commits.get(one);
        Commit b = commits.get(other);
        // A slow process may apply the change of the earlier group last, so either may be the group that continued
        // without the other.
        return a != null && b != null && (isWithout(a.origin(), b) || isWithout(b.origin(), a));
    }

    private boolean isWithout(Origin origin, Commit other) {
        List<Integer> keepers = keepersAmong(origin.group(), other);
        if (!keepers.isEmpty()) {
            return haveForgotten(keepers, other, origin.atNanos()) || isDiscardedAfterForgottenJoin(keepers, other);
        }
        List<Integer> departed = keepersAmong(origin.founders(), other);
        return !origin.causes().isEmpty()
                || haveForgotten(departed.isEmpty() ? other.keepers() : departed, other, origin.atNanos());
    }

    private static List<Integer> keepersAmong(Set<Integer> nodes, Commit commit) {
        return nodes.stream().filter(commit.keepers()::contains).toList();
    }

    /** The lineage of such a tree is incomplete, so a merge may discard its changes although nobody else wrote. */
    private boolean isDiscardedAfterForgottenJoin(List<Integer> keepers, Commit commit) {
        return commit.origin().causes().contains(StaleWriteCause.FORGOTTEN_JOIN)
                && keepers.stream()
                        .noneMatch(node -> all.machine(node).store().state().comesFrom(commit.result()));
    }

    private boolean haveForgotten(Collection<Integer> nodes, Commit commit, long byNanos) {
        return nodes.stream().allMatch(node -> replica(node).hasForgotten(commit.result(), commit.hash(), byNanos));
    }

    /** Returns whether a tree ends before a state only because power losses have erased the rest from every disk. */
    boolean isErasedAfter(TreeRevision end, TreeRevision lost) {
        Commit first = lost.comesFrom(end) ? commits.get(lost.firstChangeAfter(end)) : null;
        return first != null && haveForgotten(first.keepers(), first, all.nowNanos());
    }

    /** Returns whether a tree has diverged from a synced state for a cause against which fsync does not protect. */
    boolean mayLoseSyncedWrites(TreeRevision winner, TreeRevision synced) {
        TreeRevision common = winner.commonWith(synced);
        Commit last = commits.get(synced);
        // The forgetful node's branch may begin with an unsynced tail from before its power loss, which has no cause.
        if (last != null && last.origin().causes().contains(StaleWriteCause.FORGOTTEN_JOIN)) {
            return true;
        }
        // If one of two nodes has booted alone, the other may begin with an unsynced tail, and have such a cause only
        // after it.
        return Stream.concat(
                        Stream.iterate(winner.firstChangeAfter(common), Objects::nonNull, winner::firstChangeAfter)
                                .limit(
                                        all.witness().isPresent()
                                                        && all.machines().size() == 2
                                                ? Long.MAX_VALUE
                                                : 1),
                        Stream.ofNullable(synced.firstChangeAfter(common)))
                .map(commits::get)
                .filter(Objects::nonNull)
                .map(Commit::origin)
                .anyMatch(origin -> origin.causes().stream().anyMatch(StaleWriteCause::mayLoseSyncedWrites)
                        || (last != null && isAfterForgottenJoin(origin, last.origin())));
    }

    /** fsync waits for the disk that may forget a join, so only writes without it, or after its power loss, are at risk. */
    private static boolean isAfterForgottenJoin(Origin forgetful, Origin synced) {
        return forgetful.causes().contains(StaleWriteCause.FORGOTTEN_JOIN)
                && (synced.atNanos() >= forgetful.atNanos() || !synced.group().containsAll(forgetful.group()));
    }

    private static InvariantViolation violation(String text) {
        return new InvariantViolation("SingleHistory", text);
    }
}
