package org.quorate.services.votequorum;

import static org.quorate.base.BrokenInvariantException.require;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapValue;
import org.quorate.services.framework.NodeIdArrays;

/** Counts the votes of the members and decides from them whether this partition is quorate (spec 30 §4.5). */
final class QuorumCalculator {
    private static final int[] NOBODY = {};

    private final QuorumSettings settings;
    private final NodeVoteTable nodeVoteTable;
    private final ExpectedVotesBarriers barriers;
    private final AutoTieBreakerResolver tie;
    private final MixedVersionGuard versionGuard;
    private final VotequorumTrackers trackers;
    private final Cmap cmap;
    private final VotequorumLog log;
    private final Runnable onQuorumChanged;
    private final List<Runnable> countListeners = new ArrayList<>();

    private int quorum;
    /**
     * The votes needed because of members with other versions, or 0. Unlike {@link #quorum}, it falls when they leave.
     * Otherwise the visit of one outdated node would leave the others with a quorum that their own nodelist does not
     * ask for.
     */
    private int mixedVersionQuorum;

    private boolean isBlockedByMixedVersions;
    private boolean quorate;
    private boolean waitingForAll;
    private int[] members = NOBODY;
    private int[] previousMembers = NOBODY;

    /**
     * Creates the calculator.
     *
     * @param onQuorumChanged called when a count gains or loses quorum
     */
    QuorumCalculator(
            QuorumSettings settings,
            NodeVoteTable nodeVoteTable,
            ExpectedVotesBarriers barriers,
            AutoTieBreakerResolver tie,
            MixedVersionGuard versionGuard,
            VotequorumTrackers trackers,
            Cmap cmap,
            VotequorumLog log,
            Runnable onQuorumChanged) {
        this.settings = settings;
        this.nodeVoteTable = nodeVoteTable;
        this.barriers = barriers;
        this.tie = tie;
        this.versionGuard = versionGuard;
        this.trackers = trackers;
        this.cmap = cmap;
        this.log = log;
        this.onQuorumChanged = onQuorumChanged;
    }

    void addCountListener(Runnable listener) {
        countListeners.add(listener);
    }

    /** Returns the number of votes needed for quorum. */
    int quorum() {
        return Math.max(quorum, mixedVersionQuorum);
    }

    boolean isQuorate() {
        return quorate;
    }

    boolean isWaitingForAll() {
        return waitingForAll;
    }

    /** Returns the members of the ring. */
    int[] members() {
        return members;
    }

    void setMembers(int[] newMembers) {
        previousMembers = members;
        members = newMembers;
    }

    void setWaitingForAll(boolean waiting) {
        waitingForAll = waiting;
        nodeVoteTable.us.set(VotequorumNodeFlags.WAIT_FOR_ALL_STATUS, waiting);
        if (settings.waitForAll) {
            cmap.set("runtime.votequorum.wait_for_all_status", CmapValue.u8(waiting ? 1 : 0));
        }
    }

    /**
     * Counts the votes and decides on quorum.
     *
     * @param allowDecrease whether the quorum may fall below the current one
     * @param byCurrentNodes whether to expect no more votes than there are members
     */
    void recalculate(boolean allowDecrease, boolean byCurrentNodes) {
        NodeVotes us = nodeVoteTable.us;
        int total = NodeVoteTable.saturated((long) nodeVoteTable.memberVotes() + nodeVoteTable.deviceVotes);
        int countedNodes = 0;
        if (byCurrentNodes) {
            countedNodes = nodeVoteTable.memberCount() + (nodeVoteTable.deviceVotes != 0 ? 1 : 0);
        }
        log.debug("total_votes=%d, expected_votes=%d", total, us.expectedVotes);
        // An operator has lowered the expected votes to 1 on A, and B and C return. If A went on expecting 1, a later
        // count that may lower the quorum could make it quorate alone, beside B and C. The device's votes are in this
        // total even while it withholds them, because it may then be giving them to the other side.
        if (total > us.expectedVotes) {
            us.expectedVotes = total;
            trackers.notifyExpectedVotes(us.expectedVotes);
        }
        // A cluster that is configured for three votes grows to five nodes. Two of them restart behind a partition.
        // Without the stored five, they would be two of three, and quorate beside the other three.
        if (settings.expectedVotesTracking) {
            barriers.raiseTracked(us.expectedVotes);
        }
        VoteCount count = count(allowDecrease, settings.allowDownscale, countedNodes);
        quorum = count.quorum();
        // The next count takes the highest number that a member expects, and would otherwise raise the quorum again.
        if (countedNodes != 0) {
            nodeVoteTable.expectOfMembers(countedNodes);
        }
        require(
                settings.twoNode || 2L * quorum > count.totalVotes(),
                "two halves of the votes present cannot both be a quorum",
                this);
        applyVersionGuard(count.totalVotes());
        decide(count.totalVotes());
        countListeners.forEach(Runnable::run);
    }

    private void applyVersionGuard(int totalVotes) {
        mixedVersionQuorum = versionGuard.requiredVotes(quorum);
        boolean wasBlocked = isBlockedByMixedVersions;
        isBlockedByMixedVersions = quorum <= totalVotes && totalVotes < mixedVersionQuorum;
        if (isBlockedByMixedVersions && !wasBlocked) {
            log.log(
                    Level.WARNING,
                    "Quorum needs %d votes, because members with another config_version count the votes differently."
                            + " Give all nodes the same corosync.conf, and reload it.",
                    mixedVersionQuorum);
        }
    }

    /** Counts the votes with {@link VoteCount#of}, without deciding anything. */
    VoteCount count(boolean allowDecrease, boolean allowDownscale, int maxExpected) {
        log.electorate(nodeVoteTable);
        return VoteCount.of(
                nodeVoteTable, settings, allowDecrease, allowDownscale, maxExpected, barriers.configured(), quorum);
    }

    /** Decides on quorum, following the steps of spec 30 §4.5. */
    private void decide(int totalVotes) {
        NodeVotes us = nodeVoteTable.us;
        // Step 1. With two_node, A and B boot while the link between them is down. Each has the one vote that it needs,
        // so both would start the services, unless each waits until it has seen the other.
        if (settings.waitForAll && waitingForAll) {
            if (totalVotes != us.expectedVotes) {
                log.log(
                        EventData.of(EventCode.WAITING_FOR_ALL)
                                .withAmount(totalVotes)
                                .withSubject(Integer.toString(us.expectedVotes)),
                        Level.NOTICE,
                        "Waiting for all cluster members. Current votes: %d expected_votes: %d",
                        totalVotes,
                        us.expectedVotes);
                return;
            }
            setWaitingForAll(false);
        }
        // Step 2. Only a majority may move the tie breaker. If 3 and 4 remembered 3 as the lowest node when they are
        // cut off from 1 and 2, each half would find its own tie breaker.
        boolean nowQuorate = quorum() <= totalVotes;
        if (nowQuorate) {
            tie.rememberNodeIds();
        }
        // Step 3. Four nodes split two against two, and without a tie breaker both halves would stop. But when five
        // split two against three, the two also have half of the votes, rounded down. They have lost a whole quorum at
        // once, which goes on without them, so they must not win even if they have the tie breaker.
        if (settings.tieBreaker.isOn()
                && totalVotes == us.expectedVotes / 2
                && previousMembers.length - members.length < quorum
                && tie.isWonBy(members, previousMembers)) {
            nowQuorate = true;
        }
        // Step 4. A device with master_wins votes only for one node, the master. The other members of the master's
        // partition count no vote of the device, and would stop although the device has chosen their side.
        if (!nowQuorate && us.has(VotequorumNodeFlags.QDEVICE_MASTER_WINS) && someMemberIsMaster()) {
            log.debug("node is quorate as part of master_wins partition");
            nowQuorate = true;
        }
        // Step 5
        boolean changed = quorate != nowQuorate;
        if (changed) {
            log.debug(nowQuorate ? "quorum regained, resuming activity" : "quorum lost, blocking activity");
        }
        quorate = nowQuorate;
        us.set(VotequorumNodeFlags.QUORATE, quorate);
        // Step 6. Of five nodes, 1 and 2 are cut off one by one and then find each other. They have the tie breaker,
        // and have lost nobody in that change, so step 3 would make them quorate beside the other three, unless a node
        // that has lost quorum waits for all again.
        if (settings.waitForAll) {
            setWaitingForAll(!quorate);
        }
        checkDecision(totalVotes);
        // Step 7
        if (changed) {
            onQuorumChanged.run();
        }
    }

    private boolean someMemberIsMaster() {
        for (NodeVotes nodeVotes : nodeVoteTable.voters()) {
            if (nodeVotes.isMember()
                    && nodeVotes.has(VotequorumNodeFlags.QDEVICE_MASTER_WINS)
                    && nodeVotes.has(VotequorumNodeFlags.QDEVICE_CAST_VOTE)) {
                return true;
            }
        }
        return false;
    }

    // ---- invariants

    /** Checks a decision before it is announced. */
    private void checkDecision(int totalVotes) {
        boolean isByCountAlone =
                !settings.tieBreaker.isOn() && !nodeVoteTable.us.has(VotequorumNodeFlags.QDEVICE_MASTER_WINS);
        require(
                !quorate || !isByCountAlone || totalVotes >= quorum(),
                "a quorate partition has at least the required votes",
                this);
        require(
                totalVotes <= (long) nodeVoteTable.memberVotes() + nodeVoteTable.deviceVotes,
                "only members and the device give votes",
                this);
    }

    /** Checks the cheap invariants. It runs after each input. */
    void check() {
        NodeVotes us = nodeVoteTable.us;
        require(
                quorate == us.has(VotequorumNodeFlags.QUORATE)
                        && waitingForAll == us.has(VotequorumNodeFlags.WAIT_FOR_ALL_STATUS),
                "the flags sent to other nodes match the quorum decision",
                this);
    }

    void audit() {
        require(
                !(quorate && settings.waitForAll && waitingForAll),
                "a node that is waiting for all nodes is not quorate",
                this);
        Set<Integer> seen = new HashSet<>();
        for (NodeVotes nodeVotes : nodeVoteTable.voters()) {
            require(seen.add(nodeVotes.nodeId), "no node votes twice", this);
            boolean isInRing =
                    nodeVotes.nodeId == nodeVoteTable.us.nodeId || NodeIdArrays.contains(members, nodeVotes.nodeId);
            require(isInRing || !nodeVotes.isMember(), "no vote counts from outside of the ring", this);
        }
    }

    @Override
    public String toString() {
        return "quorate %b, quorum %d, waiting for all %b, ring %s, device votes %d, voters %s"
                .formatted(
                        quorate,
                        quorum(),
                        waitingForAll,
                        Arrays.toString(members),
                        nodeVoteTable.deviceVotes,
                        nodeVoteTable.voters());
    }
}
