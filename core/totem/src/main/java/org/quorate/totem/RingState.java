package org.quorate.totem;

import static org.quorate.base.BrokenInvariantException.require;

import java.util.Arrays;
import org.quorate.base.RingId;
import org.quorate.config.TotemParameters;
import org.quorate.totem.queue.SequenceNumbers;

/**
 * Holds the variables of the ring protocol (spec 20 §3), under the names used in the literature. One instance is shared
 * by the classes that each handle one part of the protocol. It has no behaviour other than queries and invariant
 * checks.
 */
final class RingState {
    /** The id of this node. */
    final int self;

    /** The sequence number before the first message of a ring. It is 0, except in tests of the wraparound. */
    int seqOrigin;

    /** Identifies this process in its joins and in its exit notice; 0 if it takes no part in {@link ExitNotices}. */
    long incarnation;

    /** The totem parameters, which a reload replaces. */
    TotemParameters parameters;
    /** The protocol state. It is also OPERATIONAL before the start, although there is no ring yet. */
    TotemState state = TotemState.OPERATIONAL;

    /** Whether the interface is up. Until then, nothing is sent or received. */
    boolean started;

    /**
     * Whether a leave message was sent. Everything received afterwards is ignored, above all the loopback copy of that
     * message (spec 20 §4.9).
     */
    boolean left;

    /**
     * Whether the token has come around since the ring was installed, which shows that every member has installed it.
     */
    boolean isInstalledByAll = true;

    /**
     * Whether the current GATHER or COMMIT was caused only by exit notices. It then has no timeout of its own: the
     * token timeout of the installed ring keeps running, and anything that would have made that ring gather undoes it
     * (docs/internals/failure-detection.md#daemon-crash).
     */
    boolean isTentative;

    /**
     * The time at which the ring was installed. It starts far in the past, but at only half the range, so that
     * differences do not overflow.
     */
    long installedNanos = Long.MIN_VALUE / 2;

    /** Whether the previous ring lasted less than a join period. */
    boolean isFormedAgainAtOnce;

    /** The current ring id. It changes on entering COMMIT, so it may name a ring that is never installed. */
    RingId ringId;

    /** The ring of the last installed regular configuration. */
    RingId oldRingId = RingId.NONE;

    /** The highest ring sequence seen so far. */
    long highestRingSeq;

    /** All nodes seen since the last ring was installed, including its members. */
    final NodeSet proc = new NodeSet();
    /** The nodes that are excluded from the next ring. */
    final NodeSet failed = new NodeSet();
    /** The nodes whose last join had the same proc and failed sets as this node. */
    final NodeSet consensus = new NodeSet();

    /** The installed regular membership. */
    final NodeSet members = new NodeSet();

    /** The members of the ring being formed, valid from COMMIT on. */
    final NodeSet newMembers = new NodeSet();

    /** The members that move from the old ring to the new one together with this node. */
    final NodeSet transMembers = new NodeSet();

    /** The members whose remaining messages from the old ring must be delivered. */
    final NodeSet deliverMembers = new NodeSet();

    /** The nodes whose leave message was received. */
    final NodeSet leavers = new NodeSet();

    /**
     * The members whose process is known to have exited, from an exit notice or from a leave message that is not a
     * replay.
     */
    final NodeSet exited = new NodeSet();

    /** The "all received up to" number: this node has every message up to it. */
    int aru;
    /** The highest sequence number received or sent. */
    int highSeqReceived;
    /** The sequence number delivered last. It refers to the old ring until a new one is installed. */
    int highDelivered;
    /**
     * The token's aru at the last visit. All members have the messages that the aru covered at two consecutive visits.
     */
    int lastAru;
    /** The sequence number up to which messages have been freed. */
    int lastReleased;
    /** The token sequence of the last accepted token, used to detect duplicates; -1 in a new ring. */
    int lastTokenSeq = -1;
    /** The highest message sequence number in the last token. */
    int lastSeq;
    /** The number of consecutive tokens without a new message. */
    int seqUnchanged;
    /** Whether the ring is idle, so that its representative holds the token for a while. */
    boolean tokenHeld;
    /** The number of consecutive visits at which some member kept the token's aru from advancing. */
    int aruCount;
    /** Whether this node held back the aru for too long and has added itself to the failed set. */
    boolean failedToReceive;
    /** Whether this node has all messages of the old ring. */
    boolean receivedAll = true;

    /** The amount that this node added to the token's flow control count at the last visit (spec 20 §5.2.1). */
    int transmitted;

    /** The number of packets that were queued at the previous visit. */
    int previousBacklog;
    /** The number of packets that are queued at this visit. */
    int backlog;

    /** The share of the window that this member can handle, in percent. */
    int windowPercent = 100;

    /** Whether the regular queue holds messages of {@link #oldRingId}, which the next two fields describe. */
    boolean oldRingStateSaved;

    /** The {@link #aru} of the old ring. */
    int oldAru;
    /** The {@link #highSeqReceived} of the old ring. */
    int oldHighSeqReceived;

    /** Whether ORF tokens are dropped, as they are from GATHER until RECOVERY. */
    boolean orfTokenDiscard;
    /** Whether this node, as the representative, has sent the ring's first token in RECOVERY. */
    boolean originatedOrfToken;

    /**
     * Whether the services are synchronising after a configuration change, so that the transitional queue is used for
     * sending (spec 20 §7.7).
     */
    boolean waitingTransAck = true;

    RingState(int self, TotemParameters parameters, RingId ringId) {
        this.self = self;
        this.parameters = parameters;
        this.ringId = ringId;
        this.highestRingSeq = ringId.seq();
    }

    boolean isRepresentative() {
        return ringId.rep() == self;
    }

    boolean isMyRing(int rep, long seq) {
        return seq == ringId.seq() && rep == ringId.rep();
    }

    /** Returns the node after this one in the ring that is in use or being formed. */
    int nextMember() {
        NodeSet ring = state == TotemState.OPERATIONAL ? members : newMembers;
        int index = ring.indexOf(self);
        return ring.get((index + 1) % ring.size());
    }

    // ---- invariants

    /** Checks the cheap invariants. It runs after each input. */
    void check() {
        require(ringId.seq() <= highestRingSeq, "the ring sequence does not exceed the highest one seen", this);
        boolean isAgreeing = state == TotemState.GATHER || state == TotemState.COMMIT;
        require(orfTokenDiscard == isAgreeing, "tokens are dropped in GATHER and COMMIT, and only there", this);
        if (state == TotemState.OPERATIONAL) {
            require(!oldRingStateSaved, "an installed ring has no saved state of the old ring", this);
            require(
                    failed.isEmpty() && proc.size() == members.size(),
                    "an installed ring has no failed nodes, and only its members in the proc set",
                    this);
        } else if (state != TotemState.GATHER) {
            require(oldRingStateSaved, "the old ring's state is kept while a new one is formed", this);
            require(oldRingId.seq() < ringId.seq(), "ring ids grow", this);
        }
    }

    /** Checks a new ring's membership before it is delivered to the layers above. */
    void checkMembership() {
        require(newMembers.contains(self), "a node is in its own ring", this);
        int[] along = transMembers.toArray();
        require(
                members.isSuperset(along) && newMembers.isSuperset(along),
                "transitional members are in both the old and the new ring",
                this);
    }

    void audit() {
        require(proc.contains(self), "a node is in its own proc set", this);
        require(
                !failed.contains(self) || failedToReceive,
                "a node is in its own failed set only if it fails to receive",
                this);
        require(SequenceNumbers.lte(aru, highSeqReceived), "the aru covers only what was received", this);
        if (state == TotemState.OPERATIONAL) {
            int[] ids = members.toArray();
            require(
                    proc.equalsSet(ids) && ringId.equals(oldRingId),
                    "the ring in operation is the installed one",
                    this);
            require(
                    Arrays.equals(ids, NodeIds.sorted(members.toArray())) && ids[0] == ringId.rep(),
                    "members are in ascending order, starting with the representative",
                    this);
            require(SequenceNumbers.lte(highDelivered, aru), "nothing is delivered beyond a gap", this);
        } else if (state != TotemState.GATHER) {
            require(newMembers.equalsSet(proc.minus(failed)), "the ring being formed is the one agreed to", this);
        }
    }

    @Override
    public String toString() {
        return ("%s in ring %s after %s (saved: %b), highest sequence %x, members [%s], new [%s], transitional [%s], proc [%s], failed [%s],"
                        + " released %x, delivered %x, aru %x, received %x")
                .formatted(
                        state,
                        ringId,
                        oldRingId,
                        oldRingStateSaved,
                        highestRingSeq,
                        members,
                        newMembers,
                        transMembers,
                        proc,
                        failed,
                        lastReleased,
                        highDelivered,
                        aru,
                        highSeqReceived);
    }
}
