package org.quorate.totem;

import static org.quorate.config.key.TotemKeys.CONSENSUS_MS;
import static org.quorate.config.key.TotemKeys.JOIN_MS;
import static org.quorate.config.key.TotemKeys.SEND_JOIN_MS;

import java.util.HashMap;
import java.util.Map;
import org.quorate.base.RandomSource;
import org.quorate.base.RingId;
import org.quorate.totem.queue.SequenceNumbers;
import org.quorate.totem.wire.CommitToken;
import org.quorate.totem.wire.MembJoin;

/** Implements the agreement on the members of the next ring: the GATHER and COMMIT states (spec 20 §4). */
final class MembershipProtocol {
    private static final int RING_SEQ_STEP = 4;
    private static final int NANOS_PER_MICRO = 1000;

    /**
     * In a gather of more nodes than this, a node spaces out its joins, with a gap that grows with the number of nodes.
     */
    private static final int FEW_NODES = 8;

    private static final long JOIN_GAP_NANOS_A_NODE = 250_000;

    /** The number of join periods after which no join of an earlier gather is still in flight. */
    private static final int LATE_JOIN_PERIODS = 10;

    private final RingState ring;
    private final RingTimers timers;
    private final TotemPacketSender totemPacketSender;
    private final RandomSource random;
    private final RingSequenceStore store;
    private final SrpStats stats;
    private final TotemLog log;
    private final MergeBackoff mergeBackoff;
    private final TotemTransport below;
    private final ExitNotices exitNotices;
    private final PeerCapabilities peerCapabilities;
    private final MinorityTimeout minority;

    /** For each node whose join matched this node's current sets, the ring sequence in that join. */
    private final Map<Integer, Long> consents = new HashMap<>();

    private long lastJoinNanos = Long.MIN_VALUE / 2;
    private boolean isJoinHeldBack;

    MembershipProtocol(
            RingState ring,
            RingTimers timers,
            TotemPacketSender sender,
            RandomSource random,
            RingSequenceStore store,
            SrpStats stats,
            TotemLog log,
            MergeBackoff mergeBackoff,
            TotemTransport below,
            ExitNotices exitNotices,
            PeerCapabilities peerCapabilities,
            MinorityTimeout minority) {
        this.minority = minority;
        this.exitNotices = exitNotices;
        this.peerCapabilities = peerCapabilities;
        this.below = below;
        this.ring = ring;
        this.timers = timers;
        this.totemPacketSender = sender;
        this.random = random;
        this.store = store;
        this.stats = stats;
        this.log = log;
        this.mergeBackoff = mergeBackoff;
    }

    /** Enters GATHER. This is allowed from any state, including GATHER (spec 20 §4.2). */
    void enterGather(GatherReason reason) {
        if (ring.state == TotemState.OPERATIONAL) {
            mergeBackoff.beginGather();
        }
        ring.orfTokenDiscard = true;
        ring.originatedOrfToken = false;
        ring.proc.add(ring.self);
        sendJoinSoon();
        timers.startJoin();
        if (ring.isTentative) {
            timers.stopAllButTokenLoss();
        } else {
            timers.startConsensus();
            minority.startIfIdle();
            timers.stopTokenTimers();
        }
        ring.consensus.setOnly(ring.self);
        consents.clear();
        log.debug("entering GATHER state from %d(%s).", reason.number, reason.text);
        ring.state = TotemState.GATHER;
        stats.gatherEntered++;
        if (reason == GatherReason.CONSENSUS_EXPIRED) {
            stats.continuousGather++;
        }
    }

    /** Records that the ring has been installed. */
    void onInstalled() {
        minority.stop();
    }

    /** Begins or widens a tentative gather without these members, whose processes have exited. */
    void gatherTentatively(int... exited) {
        ring.isTentative = true;
        ring.failed.addAll(exited);
        enterGather(GatherReason.MEMBER_DEPARTED);
    }

    /**
     * If the gather is tentative, discards its exit notices and begins the ordinary gather that the installed ring
     * would begin now.
     */
    void undoTentativeGather() {
        if (ring.isTentative) {
            ring.isTentative = false;
            ring.failed.clear();
            ring.exited.clear();
            mergeBackoff.beginGather();
            enterGather(GatherReason.TENTATIVE_GATHER_UNDONE);
        }
    }

    /**
     * Sends a join, possibly after a delay. corosync sleeps for a random time here; this node never blocks, so it uses
     * a timer.
     */
    private void sendJoinSoon() {
        int boundMs = ring.parameters.get(SEND_JOIN_MS);
        long earlyNanos = lastJoinNanos + ring.proc.size() * JOIN_GAP_NANOS_A_NODE - timers.nowNanos();
        if (boundMs > 0) {
            timers.startJoinDelay((long) random.nextInt(boundMs * 1000) * NANOS_PER_MICRO);
        } else if (earlyNanos > 0 && ring.proc.size() > FEW_NODES && below.repair() != null) {
            // Sending one join per newly seen node would produce a million datagrams in a cold start of a hundred
            // nodes.
            if (!isJoinHeldBack) {
                isJoinHeldBack = true;
                timers.startJoinDelay(earlyNanos);
            }
        } else {
            sendJoin();
        }
    }

    /** Sends a join immediately. */
    void sendJoin() {
        lastJoinNanos = timers.nowNanos();
        isJoinHeldBack = false;
        totemPacketSender.sendJoin();
    }

    /** Resends the join when the join timer expires. */
    void repeatJoin() {
        if (ring.state == TotemState.GATHER || ring.state == TotemState.COMMIT) {
            sendJoinSoon();
            timers.startJoin();
            FastLossRecovery repair = below.repair();
            if (repair != null) {
                repair.probe();
            }
        }
    }

    /** Adds a newly seen node to the proc set and enters GATHER. */
    void gatherWith(int nodeId, GatherReason reason) {
        ring.proc.add(nodeId);
        enterGather(reason);
    }

    // ------------------------------------------------------------------ joins

    /** Returns whether an operational ring can ignore the join (spec 20 §4.7). */
    boolean isIgnorable(MembJoin join) {
        RingId installed = ring.isTentative ? ring.oldRingId : ring.ringId;
        return NodeIds.contains(join.failedList, ring.self)
                || (ring.members.contains(join.systemFrom) && join.ringSeq < installed.seq());
    }

    /** Handles a join in OPERATIONAL or GATHER (spec 20 §4.7, process_join). */
    void processJoin(MembJoin join) {
        noteLeave(join);
        minority.onHeard(join.systemFrom);
        if (hasMySets(join)) {
            if (!join.isLeave()) {
                if (ring.consensus.add(join.systemFrom)) {
                    consents.put(join.systemFrom, join.ringSeq);
                }
            }
            if (isAgreed()) {
                if (ring.failedToReceive) {
                    formSingleton();
                    return;
                }
                if (isLowest()) {
                    createCommitToken();
                }
            }
        } else if (hasNewInformation(join) && merge(join)) {
            enterGather(GatherReason.MERGE_IN_JOIN);
            return;
        }
        if (ring.state == TotemState.OPERATIONAL) {
            enterGather(GatherReason.JOIN_IN_OPERATIONAL);
        }
    }

    /**
     * Handles a join from a member of the ring that is being formed. That member has newer information, so the
     * formation is aborted (spec 20 §4.6).
     */
    void processJoinWhileForming(MembJoin join) {
        noteLeave(join);
        if (!hasMySets(join) && hasNewInformation(join)) {
            merge(join);
        }
    }

    /**
     * Returns whether a member of the ring being formed has moved on to a different membership since it agreed, and so
     * will not accept the commit token. corosync waits a token timeout in this case. While a node's ring sequence stays
     * the same, its sets only grow, so the join with the larger sets is the later one, in whatever order they arrived.
     */
    boolean withdrawsConsent(MembJoin join) {
        Long agreedAt = consents.get(join.systemFrom);
        if (below.repair() == null || agreedAt == null || agreedAt != join.ringSeq || !hasNewInformation(join)) {
            return false;
        }
        return ring.newMembers.contains(join.systemFrom) && !ring.newMembers.equalsSet(agreedBy(join));
    }

    private void noteLeave(MembJoin join) {
        if (!join.isLeave()) {
            return;
        }
        int count = join.failedList.length;
        int leaver = count == 0 ? join.systemFrom : join.failedList[count - 1];
        log.debug("Received LEAVE message from %s", Integer.toUnsignedString(leaver));
        if (!ring.leavers.add(leaver)) {
            log.warning("Cannot set LEAVE nodeid=%s", Integer.toUnsignedString(leaver));
        }
        // A gather accepts a leave message of any age, as in corosync. Only one for the current ring proves that the
        // member has exited.
        if (ring.members.contains(leaver) && join.ringSeq == ring.oldRingId.seq()) {
            ring.exited.add(leaver);
        }
    }

    private boolean hasMySets(MembJoin join) {
        return ring.proc.equalsSet(join.procList) && ring.failed.equalsSet(join.failedList);
    }

    private boolean hasNewInformation(MembJoin join) {
        boolean known = ring.proc.isSuperset(join.procList) && ring.failed.isSuperset(join.failedList);
        return !known
                && !ring.failed.contains(join.systemFrom)
                && ring.proc.hasRoomFor(join.procList)
                && ring.failed.hasRoomFor(join.failedList);
    }

    /**
     * Merges the sets of a join into this node's. The failed list of a node outside this ring is ignored, so its join
     * may change nothing. corosync restarts the gather regardless. Two nodes from different rings with different failed
     * lists then answer each other's joins forever, and neither consensus timeout ever expires.
     *
     * @return whether this node's sets grew
     */
    private boolean merge(MembJoin join) {
        int before = ring.proc.size() + ring.failed.size();
        ring.proc.addAll(join.procList);
        if (NodeIds.contains(join.failedList, ring.self)) {
            ring.failed.add(join.systemFrom);
            mergeBackoff.onAccusedBy(join.systemFrom);
        } else if (ring.members.contains(join.systemFrom) || speaksForMost(join)) {
            ring.failed.addAll(join.failedList);
        }
        return ring.proc.size() + ring.failed.size() > before;
    }

    /**
     * Returns whether to accept the failed list of a node outside this ring after all. That is the case if the proposed
     * ring has most of the gathering nodes, is larger than this node's ring, and the join is too late to belong to an
     * earlier gather. Otherwise, a node that reaches two sides that cannot reach each other is evicted by both or stays
     * with the smaller one, and keeps the larger one gathering forever (spec 20 §4.11).
     */
    private boolean speaksForMost(MembJoin join) {
        long lateMs = Math.min(
                LATE_JOIN_PERIODS * (long) ring.parameters.get(JOIN_MS), ring.parameters.get(CONSENSUS_MS) / 2);
        return below.repair() != null
                && ring.state == TotemState.GATHER
                && mergeBackoff.gatherMillis() >= lateMs
                && agreedBy(join).length > Math.max(ring.proc.size() / 2, ring.members.size());
    }

    /** Returns the members of the ring that a join proposes. */
    private static int[] agreedBy(MembJoin join) {
        NodeSet proc = new NodeSet();
        proc.addAll(join.procList);
        NodeSet failed = new NodeSet();
        failed.addAll(join.failedList);
        return proc.minus(failed);
    }

    // -------------------------------------------------------------- consensus

    /** Handles the expiry of the consensus timeout (spec 20 §4.8). */
    void consensusExpired() {
        stats.consensusTimeouts++;
        if (isAgreed()) {
            // The commit token never arrived, so it is awaited like a lost token.
            ring.consensus.setOnly(ring.self);
            timers.startTokenLoss();
            return;
        }
        for (int id : tokenMembers()) {
            if (!ring.consensus.contains(id)) {
                ring.failed.add(id);
                mergeBackoff.onEvicted(id);
            }
        }
        enterGather(GatherReason.CONSENSUS_TIMEOUT);
    }

    /** Returns whether every node that has not failed has sent the same sets as this node's (spec 20 §4.4). */
    private boolean isAgreed() {
        int[] tokenMembers = tokenMembers();
        for (int id : tokenMembers) {
            if (!ring.consensus.contains(id)) {
                return false;
            }
        }
        return tokenMembers.length > 0 || ring.failedToReceive;
    }

    private boolean isLowest() {
        int[] tokenMembers = NodeIds.sorted(tokenMembers());
        return tokenMembers.length > 0 && tokenMembers[0] == ring.self;
    }

    private int[] tokenMembers() {
        return ring.proc.minus(ring.failed);
    }

    // ----------------------------------------------------------------- commit

    /**
     * Forms a ring of this node alone. This happens when it has declared that it fails to receive and the others have
     * agreed to continue without it (spec 20 §4.7).
     */
    private void formSingleton() {
        ring.failedToReceive = false;
        ring.proc.setOnly(ring.self);
        ring.failed.clear();
        createCommitToken();
    }

    /**
     * Forms a single-node ring immediately. No join can pull this node back into its old ring first, because the commit
     * token is created in the same input.
     */
    void isolate() {
        ring.isTentative = false;
        ring.proc.setOnly(ring.self);
        ring.failed.clear();
        enterGather(GatherReason.LEASE_EXPIRED);
        formSingleton();
    }

    private void createCommitToken() {
        log.debug("Creating commit token because I am the rep.");
        RingId next = new RingId(ring.self, ring.highestRingSeq + RING_SEQ_STEP);
        CommitToken token = CommitToken.create(next, NodeIds.sorted(tokenMembers()));
        exitNotices.addTo(token);
        peerCapabilities.addTo(token);
        enterCommit(token);
    }

    /**
     * Returns whether a commit token forms the ring that this node agreed to, and it is this node's turn to fill in its
     * entry.
     */
    boolean isAcceptable(CommitToken token) {
        NodeSet agreed = new NodeSet();
        agreed.addAll(tokenMembers());
        return agreed.equalsSet(token.addr)
                && token.ringId.seq() > ring.ringId.seq()
                && token.membIndex < token.addr.length
                && token.addr[token.membIndex] == ring.self;
    }

    /** Fills in this node's entry, persists the new ring sequence and passes the token on (spec 20 §4.2). */
    void enterCommit(CommitToken token) {
        if (isJoinHeldBack) {
            sendJoin();
        }
        if (!ring.oldRingStateSaved) {
            ring.oldRingStateSaved = true;
            ring.oldRingId = ring.ringId;
            ring.oldAru = ring.aru;
            ring.oldHighSeqReceived = ring.highSeqReceived;
            log.debug("Saving state aru %x high seq received %x", ring.aru, ring.highSeqReceived);
        }
        fill(token);
        exitNotices.onCommit(token);
        peerCapabilities.onCommit(token);
        for (int member : token.addr) {
            minority.onHeard(member);
        }
        timers.stopGatherTimers();
        ring.ringId = token.ringId;
        ring.highestRingSeq = token.ringId.seq();
        log.mainDebug("Storing new sequence id for ring %s", Long.toHexString(token.ringId.seq()));
        store.store(token.ringId.seq());
        log.debug("entering COMMIT state.");
        ring.state = TotemState.COMMIT;
        stats.commitEntered++;
        stats.continuousGather = 0;
        ring.transmitted = 0;
        ring.previousBacklog = 0;
        ring.backlog = 0;
        totemPacketSender.sendCommitToken(token);
        timers.startTokenRetransmit();
        // A representative that cannot send also gets this far, and must not keep its quorum longer because of that.
        if (!ring.isTentative) {
            timers.startTokenLoss();
        }
    }

    /** Fills in this node's entry of the commit token (spec 20 §4.5). */
    private void fill(CommitToken token) {
        ring.newMembers.set(token.addr);
        int index = token.membIndex;
        CommitToken.Entry mine = token.entries[index];
        mine.ringId = ring.oldRingId;
        mine.aru = ring.oldAru;
        mine.highDelivered = ring.highDelivered;
        ring.receivedAll = ring.aru == ring.highSeqReceived;
        mine.receivedFlag = ring.receivedAll ? 1 : 0;
        clearFlagsBelowHighestAru(token, index);
        ring.receivedAll = mine.receivedFlag != 0;
        token.membIndex++;
    }

    /**
     * Clears the received flag of every member of this node's old ring whose aru is below another's. Such a member is
     * missing messages, whatever it reported.
     */
    private static void clearFlagsBelowHighestAru(CommitToken token, int last) {
        RingId old = token.entries[last].ringId;
        int high = token.entries[last].aru;
        for (int i = 0; i <= last; i++) {
            if (token.entries[i].ringId.equals(old) && SequenceNumbers.lt(high, token.entries[i].aru)) {
                high = token.entries[i].aru;
            }
        }
        for (int i = 0; i <= last; i++) {
            if (token.entries[i].ringId.equals(old) && SequenceNumbers.lt(token.entries[i].aru, high)) {
                token.entries[i].receivedFlag = 0;
            }
        }
    }
}
