package org.quorate.services.votequorum;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;
import org.quorate.base.log.Level;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapValue;
import org.quorate.services.framework.NodeIdArrays;

/**
 * Decides which half of an even split stays quorate, if a tie breaker is configured (spec 30 §4.5).
 *
 * <p>Unlike everywhere else, lowest and highest compare node ids as signed numbers. corosync does that here, and all
 * nodes of a mixed ring must choose the same node. Ids from 2147483648 up, which are generated from addresses from
 * 128.0.0.0 up, therefore sort before all others.
 *
 * <p>The tie breaker moves in two steps, because a partition can interrupt the synchronisation that moves it. Node 1
 * joins 2, 3 and 4, and the ring splits when only 1 and 3 have counted the votes. If those remembered just node 1, and
 * the others just node 2, both halves would win. docs/internals/failure-detection.md has the safety argument.
 */
final class AutoTieBreakerResolver {
    private static final int NO_NODE = -1;

    private final QuorumSettings settings;
    private final NodeVoteTable nodeVoteTable;
    private final Cmap cmap;
    private final VotequorumLog log;
    /** The lowest node id of the last quorate partition. It does not change while the node is not quorate. */
    private int lowestNodeId = NO_NODE;

    private int objector = NO_NODE;

    /**
     * The tie breaker of the last majority that this node has synchronised with, and those of the synchronisations that
     * were interrupted since. A node that has restarted knows none, and no half includes {@link #NO_NODE}.
     */
    private final Set<Integer> candidates = new HashSet<>(Set.of(NO_NODE));

    /** The tie breaker of the ring that is synchronising, once other members may complete that. */
    private int proposed = NO_NODE;

    private boolean isSyncing;

    AutoTieBreakerResolver(QuorumSettings settings, NodeVoteTable nodeVoteTable, Cmap cmap, VotequorumLog log) {
        this.settings = settings;
        this.nodeVoteTable = nodeVoteTable;
        this.cmap = cmap;
        this.log = log;
    }

    /** Records the lowest and highest node ids of the current partition, which has quorum. */
    void rememberNodeIds() {
        int us = nodeVoteTable.us.nodeId;
        int lowest = us;
        int highest = us;
        for (NodeVotes nodeVotes : nodeVoteTable.voters()) {
            if (nodeVotes.isMember()) {
                // From now on all members remember the same tie breaker, so their objections are out of date.
                nodeVotes.set(VotequorumNodeFlags.TIE_BREAKER_ELSEWHERE, false);
                lowest = Math.min(lowest, nodeVotes.nodeId);
                highest = Math.max(highest, nodeVotes.nodeId);
            }
        }
        lowestNodeId = lowest;
        if (!isSyncing) {
            candidates.clear();
            candidates.add(isByLowest() ? lowest : highest);
        }
        cmap.set("runtime.votequorum.lowest_node_id", CmapValue.u32(lowest));
        cmap.set("runtime.votequorum.highest_node_id", CmapValue.u32(highest));
        log.debug("lowest node id: %s us: %s", VotequorumLog.unsigned(lowest), VotequorumLog.unsigned(us));
        log.debug("highest node id: %s us: %s", VotequorumLog.unsigned(highest), VotequorumLog.unsigned(us));
    }

    /** Returns whether a tie breaker is configured and the lowest node of the last quorate partition is a member. */
    boolean lowestIsHere() {
        return settings.tieBreaker.isOn() && isMember(lowestNodeId);
    }

    /**
     * Returns whether the half with these members wins the tie; {@code previous} is the membership before the split.
     *
     * <p>Of four nodes, 1 is cut off, and 2, 3 and 4 go on with 2 as their lowest. Then the network splits 1 and 4 from
     * 2 and 3. Node 1 still remembers itself as the lowest, so with corosync it is quorate beside 2 and 3. Here node 4,
     * which remembers 2, objects, and one objection denies the tie to the whole half.
     */
    boolean isWonBy(int[] members, int[] previous) {
        return switch (settings.tieBreaker.kind()) {
            case NONE -> false;
            case LOWEST -> decided("ATB_LOWEST decision: %d", hasAllCandidates() && nobodyObjects());
            case HIGHEST -> decided("ATB_HIGHEST decision: %d", hasAllCandidates() && nobodyObjects());
            case LIST -> isWonByList(members, previous);
        };
    }

    /** Sets the flag that shows the members of a new ring whether this node objects to the tie breaker. */
    void syncInit(int[] members) {
        objector = NO_NODE;
        isSyncing = true;
        if (proposed != NO_NODE) {
            candidates.add(proposed);
            proposed = NO_NODE;
        }
        nodeVoteTable.us.set(VotequorumNodeFlags.TIE_BREAKER_ELSEWHERE, isElsewhere(members));
    }

    /** Records that this node has done its part of the synchronisation, so that others may complete it without this node. */
    void syncDone(int[] members) {
        IntStream ids = Arrays.stream(members);
        proposed = (isByLowest() ? ids.min() : ids.max()).orElseThrow();
    }

    /** Records that all members have done their part. The next count moves the tie breaker if they are a majority. */
    void syncActivate() {
        isSyncing = false;
        proposed = NO_NODE;
    }

    /**
     * Returns the nodes that other members may take for the tie breaker. It is empty unless the lowest or the highest
     * node breaks a tie.
     */
    IntStream possibleTieBreakers() {
        return switch (settings.tieBreaker.kind()) {
            case NONE, LIST -> IntStream.empty();
            case LOWEST, HIGHEST ->
                IntStream.concat(
                        candidates.stream().mapToInt(Integer::intValue),
                        proposed == NO_NODE ? IntStream.empty() : IntStream.of(proposed));
        };
    }

    /**
     * Returns whether a possible tie breaker is missing from the ring. A node that has restarted remembers none, and
     * objects too: before its restart, it may have been in a majority that moved the tie breaker to the other half.
     */
    boolean isElsewhere(int[] members) {
        return possibleTieBreakers().anyMatch(nodeId -> !NodeIdArrays.contains(members, nodeId));
    }

    private boolean hasAllCandidates() {
        return candidates.stream().allMatch(this::isMember);
    }

    /** An odd number of votes disables the tie breaker, but a reload can enable it again. */
    private boolean isByLowest() {
        return settings.tieBreakerAtStart.kind() == TieBreaker.Kind.LOWEST;
    }

    /**
     * Logs an objection once per ring. An operator has to know why a half lacks the quorum that it would have with
     * corosync.
     */
    private void logObjection(int nodeId) {
        if (nodeId != objector) {
            objector = nodeId;
            log.log(
                    Level.NOTICE,
                    "auto_tie_breaker does not apply: node %s was in a later quorate partition, or has restarted and"
                            + " does not know the last one",
                    VotequorumLog.unsigned(nodeId));
        }
    }

    private boolean nobodyObjects() {
        for (NodeVotes nodeVotes : nodeVoteTable.voters()) {
            if (nodeVotes.isMember() && nodeVotes.has(VotequorumNodeFlags.TIE_BREAKER_ELSEWHERE)) {
                logObjection(nodeVotes.nodeId);
                return false;
            }
        }
        return true;
    }

    private boolean decided(String template, boolean wins) {
        log.debug(template, wins ? 1 : 0);
        return wins;
    }

    private boolean isMember(int nodeId) {
        return nodeId != NO_NODE && nodeVoteTable.isMember(nodeId);
    }

    /**
     * Returns whether this half wins by the list. With the list "1 3", four nodes split into 1 and 2 against 3 and 4,
     * so each half has a listed node. The second half loses, because it has just lost node 1, which comes first and may
     * be running. If node 1 had left before the split, node 3 decides.
     */
    private boolean isWonByList(int[] members, int[] previous) {
        for (int nodeId : settings.tieBreaker.list()) {
            if (NodeIdArrays.contains(members, nodeId)) {
                log.debug(
                        "ATB_LIST found node %s in current partition, we can be quorate",
                        VotequorumLog.unsigned(nodeId));
                return true;
            }
            if (NodeIdArrays.contains(previous, nodeId)) {
                log.debug(
                        "ATB_LIST found node %s in previous partition but not here, quorum denied",
                        VotequorumLog.unsigned(nodeId));
                return false;
            }
        }
        log.debug("ATB_LIST found no list nodes in current partition, we cannot be quorate");
        return false;
    }
}
