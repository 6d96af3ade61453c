package org.quorate.totem;

import static org.quorate.base.BrokenInvariant.require;

import java.util.Arrays;
import org.quorate.base.RingId;
import org.quorate.config.TotemParameters;
import org.quorate.totem.queue.Sequence;

/**
 * The variables of the ring protocol (spec 20 §3) under the names of the literature. One instance is shared by the classes that
 * each handle one part of the protocol; it has no behaviour beyond questions about itself.
 */
final class RingState {
    /** This node. */
    final int self;

    /** The number before the first message of a ring: 0, but for tests of the wrap. */
    int seqOrigin;

    /** Identifies this process in its joins and in its exit notice; 0 if it takes no part in {@link ExitNotices}. */
    long incarnation;

    /** Replaced by a reload. */
    TotemParameters parameters;
    /** OPERATIONAL before the start, too, though there is no ring. */
    TotemState state = TotemState.OPERATIONAL;

    /** The interface is up: before, nothing is sent and nothing received. */
    boolean started;

    /** A leave was sent: everything received from now on is ignored, the echo of the leave above all (spec 20 §4.9). */
    boolean left;

    /** The token has come round since the ring was installed, so that every member has installed it. */
    boolean isInstalledByAll = true;

    /**
     * This GATHER or COMMIT has no cause but exit notices. It has no timeout of its own: the token timeout of the installed ring runs on,
     * and whatever would have made that ring gather undoes it (docs/operating/failures.md#crashed).
     */
    boolean isTentative;

    /** When the ring was installed; long ago before the first one, half the range so that differences do not wrap. */
    long installedNanos = Long.MIN_VALUE / 2;

    /** The ring before this one lived less than a join period. */
    boolean isFormedAgainAtOnce;

    /** Changes at COMMIT entry, so it may name a ring that is never installed. */
    RingId ringId;

    /** The ring of the last installed regular configuration. */
    RingId oldRingId = RingId.NONE;

    /** Highest ring seq heard of. */
    long highestRingSeq;

    /** All processors met since the last ring was installed, its members included. */
    final NodeSet proc = new NodeSet();
    /** Those that are not to be in the next ring. */
    final NodeSet failed = new NodeSet();
    /** Those whose last join had the same proc and failed as this node. */
    final NodeSet consensus = new NodeSet();

    /** The installed regular membership. */
    final NodeSet members = new NodeSet();

    /** Of the ring being formed, from COMMIT on. */
    final NodeSet newMembers = new NodeSet();

    /** Members that come with this node from its old ring. */
    final NodeSet transMembers = new NodeSet();

    /** Members whose remaining old messages must be delivered. */
    final NodeSet deliverMembers = new NodeSet();

    /** Nodes whose leave message was seen. */
    final NodeSet leavers = new NodeSet();

    /** Members whose process is known to have exited, by an exit notice or a leave message that is no replay. */
    final NodeSet exited = new NodeSet();

    /** All received up to: no message is missing here up to this number. */
    int aru;
    /** The highest number received or sent. */
    int highSeqReceived;
    /** The number handed up last; of the old ring until a new one is installed. */
    int highDelivered;
    /** The token's aru at the last visit: all members have what two visits in a row cover. */
    int lastAru;
    /** Messages up to this number are freed. */
    int lastReleased;
    /** The count of the last token that was taken, by which its copies are known; -1 in a new ring. */
    int lastTokenSeq = -1;
    /** The highest message number that the last token had. */
    int lastSeq;
    /** Tokens in a row without a new message. */
    int seqUnchanged;
    /** The ring is idle, so its representative keeps the token for a while. */
    boolean tokenHeld;
    /** Visits in a row at which some member kept the token's aru where it was. */
    int aruCount;
    /** This node was that member for too long, and has put itself among the failed. */
    boolean failedToReceive;
    /** Nothing of the old ring is missing here. */
    boolean receivedAll = true;

    /** What this node counted into the token at the last visit (spec 20 §5.2.1). */
    int transmitted;

    /** Packets that waited at the previous visit. */
    int previousBacklog;
    /** Packets that wait at this visit. */
    int backlog;

    /** How much of the window this member can take, in percent. */
    int windowPercent = 100;

    /** The regular queue holds messages of {@link #oldRingId}, counted by the next two. */
    boolean oldRingStateSaved;

    /** {@link #aru} of the old ring. */
    int oldAru;
    /** {@link #highSeqReceived} of the old ring. */
    int oldHighSeqReceived;

    /** Tokens are dropped, from GATHER until RECOVERY. */
    boolean orfTokenDiscard;
    /** As the representative, this node has sent the first token of the ring in RECOVERY. */
    boolean originatedOrfToken;

    /** A configuration change is being synchronised: the trans queue sends (spec 20 §7.7). */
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

    /** The node after this one in the ring being used or formed. */
    int nextMember() {
        NodeSet ring = state == TotemState.OPERATIONAL ? members : newMembers;
        int index = ring.indexOf(self);
        return ring.get((index + 1) % ring.size());
    }

    // ---- invariants

    /** After each input. */
    void check() {
        require(ringId.seq() <= highestRingSeq, "no ring is newer than the newest heard of", this);
        boolean isAgreeing = state == TotemState.GATHER || state == TotemState.COMMIT;
        require(orfTokenDiscard == isAgreeing, "tokens are dropped in GATHER and COMMIT, and only there", this);
        if (state == TotemState.OPERATIONAL) {
            require(!oldRingStateSaved, "an installed ring owes nothing to the old one", this);
            require(
                    failed.isEmpty() && proc.size() == members.size(),
                    "an installed ring knows only its members",
                    this);
        } else if (state != TotemState.GATHER) {
            require(oldRingStateSaved, "the old ring's state is kept while a new one is formed", this);
            require(oldRingId.seq() < ringId.seq(), "ring ids grow", this);
        }
    }

    /** Before the layers above hear of a new ring. */
    void checkMembership() {
        require(newMembers.contains(self), "a node is in its own ring", this);
        int[] along = transMembers.toArray();
        require(members.isSuperset(along) && newMembers.isSuperset(along), "who comes along is in both rings", this);
    }

    void audit() {
        require(proc.contains(self), "a node counts itself", this);
        require(!failed.contains(self) || failedToReceive, "a node gives itself up only if it fails to receive", this);
        require(Sequence.lte(aru, highSeqReceived), "the aru covers only what was received", this);
        if (state == TotemState.OPERATIONAL) {
            int[] ids = members.toArray();
            require(
                    proc.equalsSet(ids) && ringId.equals(oldRingId),
                    "the ring in operation is the installed one",
                    this);
            require(
                    Arrays.equals(ids, NodeIds.sorted(members.toArray())) && ids[0] == ringId.rep(),
                    "members ascend from the representative",
                    this);
            require(Sequence.lte(highDelivered, aru), "nothing is delivered beyond a gap", this);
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
