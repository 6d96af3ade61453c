package org.quorate.clusterfs.replication;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.commit.CommitHello;
import org.quorate.clusterfs.commit.CommitLog;
import org.quorate.clusterfs.commit.CommitLogRecovery;
import org.quorate.clusterfs.commit.CommitLogState;
import org.quorate.clusterfs.commit.LastTerm;
import org.quorate.clusterfs.commit.StaleFilesRule;
import org.quorate.clusterfs.commit.TreeFork;
import org.quorate.clusterfs.commit.TreeLineage;
import org.quorate.clusterfs.commit.WriteAuthority;
import org.quorate.clusterfs.journal.TreeVersion;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.tree.TreeIndex;

/**
 * Collects each member's first answer in one exchange: a hello, or the state of a member that does not support hellos.
 * The conclusions are valid once the round is complete.
 */
final class CommitHelloRound {
    private final List<CpgProcessId> members;
    private final long forkId;
    private final SortedMap<CpgProcessId, CommitHello> hellos = new TreeMap<>();
    private final Map<CpgProcessId, TreeVersion> others = new HashMap<>();
    private List<Integer> newerFilesOn = List.of();
    private @Nullable CommitLogRecovery recovery;

    /**
     * Starts a round.
     *
     * @param forkId a number that is the same on all members and differs for every exchange
     */
    CommitHelloRound(List<CpgProcessId> members, long forkId) {
        this.members = members;
        this.forkId = forkId;
    }

    /** Records a hello, and returns whether it was the last missing answer. */
    boolean helloCompletes(CpgProcessId sender, CommitHello hello) {
        if (!isAwaited(sender)) {
            return false;
        }
        hellos.put(sender, hello);
        // With lowered votes the operator has declared the other nodes dead, so waiting for them would defeat the
        // command.
        if (hasAllHellos() && announced().compareTo(WriteAuthority.FORCED) > 0) {
            newerFilesOn = staleFiles().awaited(reach(), announced() == WriteAuthority.MAJORITY);
        }
        return isComplete();
    }

    /** Records a state, and returns whether it was the last missing answer. */
    boolean stateCompletes(CpgProcessId sender, byte[] state) {
        if (!isAwaited(sender)) {
            return false;
        }
        // A malformed state is reported when the states are compared.
        TreeIndex index = TreeIndex.fault(state) == null ? TreeIndex.decode(state) : null;
        others.put(
                sender,
                index == null ? TreeVersion.NONE : new TreeVersion(index.version(), index.writer(), index.mtime()));
        return isComplete();
    }

    private boolean isAwaited(CpgProcessId sender) {
        return members.contains(sender) && !hellos.containsKey(sender) && !others.containsKey(sender);
    }

    private boolean hasAllHellos() {
        return hellos.size() == members.size();
    }

    private boolean isComplete() {
        return hellos.size() + others.size() == members.size();
    }

    /** Returns the members that have not answered, in ascending order. */
    List<CpgProcessId> silent() {
        return members.stream().filter(this::isAwaited).toList();
    }

    /** Returns how many members before this one have sent a hello. */
    int rankOf(CpgProcessId member) {
        return hellos.headMap(member).size();
    }

    boolean lacksHelloOf(CpgProcessId member) {
        return others.containsKey(member);
    }

    boolean isMixed() {
        return !others.isEmpty();
    }

    private StaleFilesRule staleFiles() {
        Map<Integer, LastTerm> present = new HashMap<>();
        hellos.forEach((member, hello) -> present.put(member.nodeId(), hello.lastTerm()));
        return new StaleFilesRule(present);
    }

    /** See {@link StaleFilesRule#awaited}. */
    List<Integer> newerFilesOn() {
        return newerFilesOn;
    }

    /** See {@link StaleFilesRule#formerMembers}. */
    Set<Integer> formerMembers() {
        return staleFiles().formerMembers();
    }

    /** Returns the version that the best tree of a group that is not mixed reaches with the changes that are carried. */
    long reach() {
        return recovery().continuing(recovery().best().orElseThrow()).reach();
    }

    /** Returns the trees of the members that come from a quorate group. */
    Set<TreeVersion> currentTrees() {
        return hellos.values().stream()
                .filter(CommitHello::isCurrent)
                .map(hello -> hello.log().tree())
                .collect(Collectors.toSet());
    }

    /** Returns the nodes whose disks may still show the term of a minority. */
    List<Integer> withMinorityOnDisk() {
        return hellos.entrySet().stream()
                .filter(hello -> hello.getValue()
                        .lastTerm()
                        .uninformed()
                        .contains(hello.getKey().nodeId()))
                .map(hello -> hello.getKey().nodeId())
                .toList();
    }

    /** Returns the ID of the witness that all members promise to use; 0 if there is none. */
    long witness() {
        Set<Long> named = hellos.values().stream().map(CommitHello::witness).collect(Collectors.toSet());
        return hasAllHellos() && named.size() == 1 ? named.iterator().next() : 0;
    }

    /** Returns the nodes whose disks show a witness that this term does not use. */
    List<Integer> withFormerWitness() {
        return hellos.entrySet().stream()
                .filter(hello -> hello.getValue().lastTerm().witness().id() != 0)
                .filter(hello -> hello.getValue().lastTerm().witness().id() != witness())
                .map(hello -> hello.getKey().nodeId())
                .toList();
    }

    /** Returns the grounds on which the group may write. */
    WriteAuthority authority() {
        return newerFilesOn.isEmpty() ? announced() : WriteAuthority.NONE;
    }

    /**
     * Returns the strongest authority in the hellos, because members may learn of quorum at different times. A member
     * without quorum when a change is delivered leaves the group, as with pmxcfs.
     */
    private WriteAuthority announced() {
        return hellos.values().stream()
                .map(CommitHello::authority)
                .max(Comparator.naturalOrder())
                .orElse(WriteAuthority.NONE);
    }

    /** Returns the term that begins with this exchange, if the group may write. */
    CommitLogState.Term term() {
        // A damaged number would overflow, and no later term could exceed it.
        long promised = hellos.values().stream()
                .mapToLong(CommitHello::promised)
                .filter(number -> number < CommitLog.TERM_LIMIT)
                .max()
                .orElse(0);
        return new CommitLogState.Term(promised + 1, authority() == WriteAuthority.MAJORITY);
    }

    private CommitLogRecovery recovery() {
        if (recovery == null) {
            recovery = new CommitLogRecovery(
                    hellos.keySet().stream().map(this::logOf).toList(), others.values(), currentTrees());
        }
        return recovery;
    }

    /** Returns a member's log. It has a lineage only if no member is Proxmox's pmxcfs, which ignores lineages. */
    private CommitLogState logOf(CpgProcessId member) {
        CommitLogState log = Objects.requireNonNull(hellos.get(member)).log();
        return isMixed() ? log.withLineage(TreeLineage.UNKNOWN) : log;
    }

    /** Returns the lineage of the leader's tree, as it was before this exchange. */
    TreeLineage lineageOf(CpgProcessId leader) {
        return isMixed()
                ? TreeLineage.UNKNOWN
                : recovery().continuing(logOf(leader)).lineage();
    }

    /** Returns whether a member that sent a hello must not lead. */
    boolean yields(CpgProcessId member) {
        return recovery().yields(logOf(member));
    }

    /** See {@link CommitLogRecovery#catchUp}. */
    OptionalLong catchUp(CpgProcessId member) {
        return recovery().catchUp(logOf(member));
    }

    /** See {@link CommitLogRecovery#behindBest}. */
    int behindBest(CpgProcessId member) {
        return recovery().behindBest(logOf(member));
    }

    /** Returns whether a member had a message in its log before this exchange. */
    boolean wasLogged(CpgProcessId sender, long count) {
        return hellos.values().stream()
                .anyMatch(hello -> count <= hello.logged().getOrDefault(sender, 0L));
    }

    @Nullable
    TreeFork forkOf(CpgProcessId member) {
        return hellos.containsKey(member) ? logOf(member).fork() : null;
    }

    /** Returns the log whose pending changes a member applies before it sends its state; null if its tree is going to be replaced. */
    @Nullable
    CommitLogState carriedIntoMixedGroup(CpgProcessId member, TreeVersion tree) {
        return recovery()
                .best()
                .filter(best -> best.tree().equals(tree))
                .map(best -> recovery().continuing(best).withFork(forkOf(member)))
                .orElse(null);
    }

    /** Returns the log that each member of a group that is not mixed has, once it has the leader's tree. */
    CommitLogState logAfter(CpgProcessId leader) {
        CommitLogState log = recovery().continuing(logOf(leader));
        return authority() == WriteAuthority.NONE
                ? log
                : log.inTerm(term())
                        .withFork(log.forkUnder(authority(), forkId))
                        .withLineage(lineageInTerm(log));
    }

    private TreeLineage lineageInTerm(CommitLogState log) {
        if (isMixed()) {
            return TreeLineage.UNKNOWN;
        }
        // With two_node, A and B each write alone, and use the same version numbers. So a minority's term is recorded
        // like a recovery, from which the merge learns where the trees diverged. So is the first majority after a
        // minority: the longer tree of another minority must not replace what that majority writes.
        boolean isContinued = term().isOfMajority()
                && currentTrees().contains(log.tree())
                && (log.term().isOfMajority() || TreeFork.isPresentAndForced(log.fork()))
                && !log.lineage().recoveries().isEmpty();
        if (isContinued) {
            return log.lineage().continuedIn(term());
        }
        CommitLogState.Term recorded =
                new CommitLogState.Term(term().number(), term().isOfMajority() || completesPromisedRecovery());
        return log.lineage()
                .after(new TreeLineage.Recovery(
                        forkId, recorded, log.tree().version(), log.pending().size()));
    }

    /**
     * Returns whether this minority remains of a group that promised a recovery, and shrank before it could begin. A and B boot
     * and promise, and B stops. What A then writes and syncs must not be replaced by a longer unsynced tail on C.
     */
    private boolean completesPromisedRecovery() {
        return authority() == WriteAuthority.QUORUM
                && currentTrees().isEmpty()
                && hellos.values().stream().map(CommitHello::lastTerm).anyMatch(LastTerm::isOpen);
    }
}
