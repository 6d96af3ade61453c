package org.quorate.clusterfs.replication;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.commit.CommitHello;
import org.quorate.clusterfs.commit.CommitLogRecovery;
import org.quorate.clusterfs.commit.CommitLogState;
import org.quorate.clusterfs.commit.TreeFork;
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
    private final Map<CpgProcessId, CommitHello> hellos = new TreeMap<>();
    private final Map<CpgProcessId, TreeVersion> others = new HashMap<>();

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

    private boolean isComplete() {
        return hellos.size() + others.size() == members.size();
    }

    /** Returns the members that have not answered, in ascending order. */
    List<CpgProcessId> silent() {
        return members.stream().filter(this::isAwaited).toList();
    }

    boolean isMixed() {
        return !others.isEmpty();
    }

    /**
     * Returns the strongest authority in the hellos, because members may learn of quorum at different times. A member
     * without quorum when a change is delivered leaves the group, as with pmxcfs.
     */
    WriteAuthority authority() {
        return hellos.values().stream()
                .map(CommitHello::authority)
                .max(Comparator.naturalOrder())
                .orElse(WriteAuthority.NONE);
    }

    /** Returns the term that begins with this exchange, if the group may write. */
    CommitLogState.Term term() {
        long promised =
                hellos.values().stream().mapToLong(CommitHello::promised).max().orElse(0);
        return new CommitLogState.Term(promised + 1, authority() == WriteAuthority.MAJORITY);
    }

    private CommitLogRecovery recovery() {
        return new CommitLogRecovery(
                hellos.values().stream().map(CommitHello::log).toList(), others.values());
    }

    private CommitLogState logOf(CpgProcessId member) {
        return Objects.requireNonNull(hellos.get(member)).log();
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
        CommitLogRecovery recovery = recovery();
        return recovery.best()
                .filter(best -> best.tree().equals(tree))
                .map(best -> recovery.continuing(best).withFork(forkOf(member)))
                .orElse(null);
    }

    /** Returns the log that each member of a group that is not mixed has, once it has the leader's tree. */
    CommitLogState logAfter(CpgProcessId leader) {
        CommitLogState log = recovery().continuing(logOf(leader));
        return authority() == WriteAuthority.NONE
                ? log
                : log.inTerm(term()).withFork(log.forkUnder(authority(), forkId));
    }
}
