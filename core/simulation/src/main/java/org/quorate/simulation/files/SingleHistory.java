package org.quorate.simulation.files;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.commit.CommitLog;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.simulation.InvariantViolation;
import org.quorate.simulation.files.TreeStateAncestry.TreeRevision;

/**
 * Checks that there is no split brain, and that no visible change is rolled back (docs/operating/guarantees.md). This
 * is checked whenever a tree changes:
 *
 * <ul>
 *   <li>A change is applied for the first time only by a quorate group, and only when all its members, or nodes with a
 *       majority of the votes, have stored it.
 *   <li>No two changes continue the same state of the tree.
 *   <li>A tree is replaced only by one that descends from it.
 * </ul>
 *
 * <p>The one exception is the documented one: a group writes although none of its nodes has stored the other change.
 * The first rule makes that impossible between groups that have a majority of the votes.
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
    private record Commit(Set<Integer> group, Set<Integer> keepers) {}

    private final FileSystemSimulation all;
    private final Map<TreeRevision, Commit> commits = new HashMap<>();

    private final Set<CpgProcessId> withoutCommitLog = new HashSet<>();

    SingleHistory(FileSystemSimulation all) {
        this.all = all;
    }

    void hasNoCommitLog(CpgProcessId process) {
        withoutCommitLog.add(process);
    }

    /**
     * Checks a change that a process is storing, and which gives its tree this state. Returns null if nothing is wrong.
     */
    @Nullable
    InvariantViolation applied(SimulatedPmxcfsProcess process, TreeRevision treeRevision) {
        if (commits.containsKey(treeRevision)) {
            return null;
        }
        Set<Integer> group = new TreeSet<>();
        process.members().stream().map(CpgProcessId::nodeId).forEach(group::add);
        Set<Integer> keepers =
                process.members().stream().anyMatch(withoutCommitLog::contains) ? group : keepers(process.commitLog());
        commits.put(treeRevision, new Commit(group, keepers));
        if (!process.wasGroupQuorate()) {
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
                        .formatted(group, other.group(), treeRevision.version()));
            }
        }
        return null;
    }

    /** Returns the nodes whose commit logs have contained the change that the given log is about to apply. */
    private Set<Integer> keepers(@Nullable CommitLog applying) {
        Set<Integer> keepers = new TreeSet<>();
        if (applying != null && applying.end() > applying.applied()) {
            long hash = applying.hashAt(applying.applied() + 1);
            all.machines().stream()
                    .filter(machine -> machine.hasLogged(hash))
                    .forEach(machine -> keepers.add(machine.node().nodeId()));
        }
        return keepers;
    }

    /** Checks the replacement of a node's tree with a leader's. Returns null if nothing is wrong. */
    @Nullable
    InvariantViolation replaced(int nodeId, TreeRevision own, TreeRevision taken) {
        return taken.comesFrom(own) || mayReplace(taken, own)
                ? null
                : violation("node %d had shown version %d, and version %d, which lacks it, has replaced it"
                        .formatted(nodeId, own.version(), taken.version()));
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
        return lost == null || (won != null && mayDiverge(won, lost));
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
        return a != null && b != null && (isWithout(a, b) || isWithout(b, a));
    }

    private static boolean isWithout(Commit writing, Commit other) {
        return writing.group().stream().noneMatch(other.keepers()::contains);
    }

    private static InvariantViolation violation(String text) {
        return new InvariantViolation("SingleHistory", text);
    }
}
