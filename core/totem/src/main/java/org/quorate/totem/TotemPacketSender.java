package org.quorate.totem;

import org.quorate.base.wire.Endian;
import org.quorate.totem.queue.MessageBuffer;
import org.quorate.totem.wire.CommitToken;
import org.quorate.totem.wire.McastMessage;
import org.quorate.totem.wire.MembJoin;
import org.quorate.totem.wire.MergeDetect;
import org.quorate.totem.wire.MessageType;
import org.quorate.totem.wire.OrfToken;
import org.quorate.totem.wire.TokenHoldCancel;

/**
 * Sends totem messages to the other nodes through the transport, and to this node through the loopback queue. It keeps
 * the last ORF or commit token, as sent, for retransmission.
 */
final class TotemPacketSender {
    private final RingState ring;
    private final TotemTransport below;
    private final LoopbackQueue loopback;
    private final SrpStats stats;

    private final byte[] scratch = new byte[MembJoin.MAX_BYTES];
    private final byte[] storedToken = new byte[CommitToken.MAX_BYTES];
    private int storedTokenLength;
    private int storedTokenTarget;
    private boolean hasStoredTokenLeft;
    private Runnable afterToken = () -> {};

    private final McastMessage mcast = new McastMessage();
    private int mcastsSent;
    private RingObserver observer = RingObserver.NONE;

    TotemPacketSender(RingState ring, TotemTransport below, LoopbackQueue loopback, SrpStats stats) {
        this.ring = ring;
        this.below = below;
        this.loopback = loopback;
        this.stats = stats;
    }

    void observe(RingObserver newObserver) {
        observer = newObserver;
    }

    /** Sets the action that runs whenever a token has been sent to another member. */
    void afterToken(Runnable action) {
        afterToken = action;
    }

    /** Sends a join with the current sets to all nodes, including this one (spec 20 §4.3). */
    void sendJoin() {
        MembJoin join = new MembJoin();
        join.header.nodeId = ring.self;
        if (ring.isTentative) {
            join.header.encapsulated = MembJoin.TENTATIVE;
        } else {
            join.header.encapsulated = below.repair() == null ? 0 : MembJoin.OF_QUORATE;
        }
        join.incarnation = ring.incarnation;
        join.procList = ring.proc.toArray();
        join.failedList = ring.failed.toArray();
        sendJoin(join);
    }

    /**
     * Sends a leave message, in which this node is last in the failed list and missing from the proc list (spec 20
     * §2.6).
     */
    void sendLeave() {
        MembJoin leave = new MembJoin();
        leave.header.nodeId = 0;
        NodeSet self = new NodeSet();
        self.add(ring.self);
        leave.procList = ring.proc.minus(self);
        NodeSet failed = new NodeSet();
        failed.addAll(ring.failed.minus(self));
        failed.add(ring.self);
        leave.failedList = failed.toArray();
        sendJoin(leave);
    }

    private void sendJoin(MembJoin join) {
        join.systemFrom = ring.self;
        join.ringSeq = ring.ringId.seq();
        multicast(join.encode(scratch, 0));
        stats.joinTx++;
    }

    void sendMergeDetect() {
        MergeDetect detect = new MergeDetect();
        detect.header.nodeId = ring.self;
        detect.systemFrom = ring.self;
        detect.ringId = ring.ringId;
        multicast(detect.encode(scratch, 0));
        stats.mergeDetectTx++;
    }

    void sendHoldCancel() {
        TokenHoldCancel cancel = new TokenHoldCancel();
        cancel.header.nodeId = ring.self;
        cancel.ringId = ring.ringId;
        multicast(cancel.encode(scratch, 0));
        stats.holdCancelTx++;
    }

    private void multicast(int length) {
        observer.onSend(scratch, 0, length);
        below.multicast(scratch, 0, length);
        echo(scratch, length);
    }

    /**
     * Numbers a message and sends it. No loopback copy is needed, because the caller has already put it into the sort
     * queue.
     */
    void sendNew(MessageBuffer message, int seq) {
        mcast.decode(message.bytes, message.offset, message.length, Endian.LITTLE);
        mcast.seq = seq;
        mcast.thisSeqno = mcastsSent++;
        mcast.ringRep = ring.ringId.rep();
        mcast.ringSeq = ring.ringId.seq();
        mcast.encode(message.bytes, message.offset);
        sendAgain(message);
    }

    /** Sends a stored message unchanged. */
    void sendAgain(MessageBuffer message) {
        observer.onSend(message.bytes, message.offset, message.length);
        below.multicast(message.bytes, message.offset, message.length);
        stats.countReceived(MessageType.MCAST);
    }

    /** Addresses the token to the next member and keeps it; {@link #sendStoredToken} sends it. */
    void storeToken(OrfToken token) {
        hasStoredTokenLeft = false;
        storedTokenTarget = ring.nextMember();
        token.header.targetNodeId = below.usesTargetNodeId() ? storedTokenTarget : 0;
        storedTokenLength = token.encode(storedToken, 0);
    }

    void sendCommitToken(CommitToken token) {
        storedTokenTarget = token.addr[(token.indexOf(ring.self) + 1) % token.addr.length];
        token.tokenSeq++;
        token.header.nodeId = ring.self;
        token.header.targetNodeId = below.usesTargetNodeId() ? storedTokenTarget : 0;
        storedTokenLength = token.encode(storedToken, 0);
        stats.commitTokenTx++;
        sendStoredToken();
    }

    /** Sends the most recently built token, either for the first time or as a retransmission. */
    void sendStoredToken() {
        if (storedTokenLength == 0) {
            return;
        }
        stats.orfTokenTx++;
        observer.onSend(storedToken, 0, storedTokenLength);
        hasStoredTokenLeft = storedTokenTarget != ring.self;
        if (hasStoredTokenLeft) {
            below.unicast(storedTokenTarget, storedToken, 0, storedTokenLength);
            afterToken.run();
        } else {
            echo(storedToken, storedTokenLength);
        }
    }

    /** Resends the token in case it was lost. The next member still sees it only once. */
    void repeatStoredToken(FastLossRecovery repair) {
        if (hasStoredTokenLeft) {
            repair.repeat(storedTokenTarget, storedToken, 0, storedTokenLength);
        }
    }

    private void echo(byte[] buffer, int length) {
        if (!ring.left && !loopback.add(buffer, 0, length)) {
            stats.rxMsgDropped++;
        }
    }
}
