package org.quorate.clusterfs.replication;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.commit.Authority;
import org.quorate.clusterfs.commit.Fork;
import org.quorate.clusterfs.commit.Hello;
import org.quorate.clusterfs.commit.LogState;
import org.quorate.clusterfs.commit.Recovery;
import org.quorate.clusterfs.journal.TreeVersion;
import org.quorate.clusterfs.message.ProcessId;
import org.quorate.clusterfs.tree.TreeIndex;

/**
 * Collects each member's first answer in one exchange: a hello, or the state of a member that does not support hellos.
 * The conclusions are valid once the round is complete.
 */
final class HelloRound {
    private final List<ProcessId> members;
    private final long forkId;
    private final Map<ProcessId, Hello> hellos = new TreeMap<>();
    private final Map<ProcessId, TreeVersion> others = new HashMap<>();

    /**
     * Starts a round.
     *
     * @param forkId a number that is the same on all members and differs for every exchange
     */
    HelloRound(List<ProcessId> members, long forkId) {
        this.members = members;
        this.forkId = forkId;
    }

    /** Records a hello, and returns whether it was the last missing answer. */
    boolean helloCompletes(ProcessId sender, Hello hello) {
        if (!isAwaited(sender)) {
            return false;
        }
        hellos.put(sender, hello);
        return isComplete();
    }

    /** Records a state, and returns whether it was the last missing answer. */
    boolean stateCompletes(ProcessId sender, byte[] state) {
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

    private boolean isAwaited(ProcessId sender) {
        return members.contains(sender) && !hellos.containsKey(sender) && !others.containsKey(sender);
    }

    private boolean isComplete() {
        return hellos.size() + others.size() == members.size();
    }

    /** Returns the members that have not answered, in ascending order. */
    List<ProcessId> silent() {
        return members.stream().filter(this::isAwaited).toList();
    }

    boolean isMixed() {
        return !others.isEmpty();
    }

    /**
     * Returns the strongest authority in the hellos, because members may learn of quorum at different times. A member
     * without quorum when a change is delivered leaves the group, as with pmxcfs.
     */
    Authority authority() {
        return hellos.values().stream()
                .map(Hello::authority)
                .max(Comparator.naturalOrder())
                .orElse(Authority.NONE);
    }

    /** Returns the term that begins with this exchange, if the group may write. */
    LogState.Term term() {
        long promised =
                hellos.values().stream().mapToLong(Hello::promised).max().orElse(0);
        return new LogState.Term(promised + 1, authority() == Authority.MAJORITY);
    }

    private Recovery recovery() {
        return new Recovery(hellos.values().stream().map(Hello::log).toList(), others.values());
    }

    private LogState logOf(ProcessId member) {
        return Objects.requireNonNull(hellos.get(member)).log();
    }

    /** Returns whether a member that sent a hello must not lead. */
    boolean yields(ProcessId member) {
        return recovery().yields(logOf(member));
    }

    /** See {@link Recovery#catchUp}. */
    OptionalLong catchUp(ProcessId member) {
        return recovery().catchUp(logOf(member));
    }

    /** See {@link Recovery#behindBest}. */
    int behindBest(ProcessId member) {
        return recovery().behindBest(logOf(member));
    }

    /** Returns whether a member had a message in its log before this exchange. */
    boolean wasLogged(ProcessId sender, long count) {
        return hellos.values().stream()
                .anyMatch(hello -> count <= hello.logged().getOrDefault(sender, 0L));
    }

    @Nullable
    Fork forkOf(ProcessId member) {
        return hellos.containsKey(member) ? logOf(member).fork() : null;
    }

    /** Returns the log whose pending changes a member applies before it sends its state; null if its tree is going to be replaced. */
    @Nullable
    LogState carriedIntoMixedGroup(ProcessId member, TreeVersion tree) {
        Recovery recovery = recovery();
        return recovery.best()
                .filter(best -> best.tree().equals(tree))
                .map(best -> recovery.continuing(best).withFork(forkOf(member)))
                .orElse(null);
    }

    /** Returns the log that each member of a group that is not mixed has, once it has the leader's tree. */
    LogState logAfter(ProcessId leader) {
        LogState log = recovery().continuing(logOf(leader));
        return authority() == Authority.NONE ? log : log.inTerm(term()).withFork(log.forkUnder(authority(), forkId));
    }
}
