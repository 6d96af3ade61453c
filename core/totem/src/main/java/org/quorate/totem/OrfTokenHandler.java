package org.quorate.totem;

import static org.quorate.config.key.TotemKeys.ACCELERATED_MESSAGES;
import static org.quorate.config.key.TotemKeys.CANCEL_TOKEN_HOLD_ON_RETRANSMIT;
import static org.quorate.config.key.TotemKeys.FAIL_RECV_CONST;
import static org.quorate.config.key.TotemKeys.MISS_COUNT_CONST;
import static org.quorate.config.key.TotemKeys.SEQNO_UNCHANGED_CONST;
import static org.quorate.config.key.TotemKeys.TOKEN_MS;
import static org.quorate.config.key.TotemKeys.WINDOW_SIZE;

import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;
import org.quorate.base.time.Timers;
import org.quorate.totem.queue.MessageBuffer;
import org.quorate.totem.queue.SequenceNumbers;
import org.quorate.totem.queue.SortQueue;
import org.quorate.totem.wire.OrfToken;

/**
 * Performs the steps that a node takes while it has the token in OPERATIONAL or RECOVERY, in the order of spec 20 §5.1.
 */
final class OrfTokenHandler {
    private static final int VISITS_OF_A_ROTATION = 2;

    private final RingState ring;
    private final RingTimers timers;
    private final TotemPacketSender totemPacketSender;
    private final MembershipProtocol membership;
    private final RingRecovery recovery;
    private final TotalOrderBuffer totalOrderBuffer;
    private final SafeDeliveryQueue safeDeliveryQueue;
    private final SendQueues queues;
    private final TokenFlowControl flowControl;
    private final MessagePacker messagePacker;
    private final SrpStats stats;
    private final TotemLog log;
    private final TotemListener above;
    private final FastTokenRetransmitter watch;
    private final PacketLossEstimator losses;
    private final RetransmitListLogger retransmitListLogger;
    private final PeerCapabilities peerCapabilities;
    private final FlowControlWindowScaler growth;
    private final PmxcfsTokenDelay delay;
    private final TokenAckCarrier ackCarrier;

    /** The packets that were numbered at this visit and have not been sent yet, in order. */
    private final ArrayDeque<MessageBuffer> numbered = new ArrayDeque<>();

    /** Whether this visit passes the token on rather than holding it. */
    private boolean forward;

    OrfTokenHandler(
            RingState ring,
            RingTimers timers,
            TotemPacketSender sender,
            MembershipProtocol membership,
            RingRecovery recovery,
            TotalOrderBuffer totalOrderBuffer,
            SafeDeliveryQueue safeDeliveryQueue,
            SendQueues queues,
            MessagePacker messagePacker,
            SrpStats stats,
            TotemLog log,
            TotemListener above,
            FastTokenRetransmitter watch,
            PacketLossEstimator losses,
            PeerCapabilities peerCapabilities,
            TokenAckCarrier ackCarrier,
            Timers clock,
            RetransmitListLogger logger) {
        this.peerCapabilities = peerCapabilities;
        this.ackCarrier = ackCarrier;
        this.growth = new FlowControlWindowScaler(ring);
        this.delay = new PmxcfsTokenDelay(clock, token -> {
            // The ring may have broken in the meantime. The token is then dropped, as it could be in the network.
            if (!ring.left && ring.state == TotemState.OPERATIONAL) {
                visit(token, clock.nowNanos());
            }
        });
        this.watch = watch;
        this.losses = losses;
        this.retransmitListLogger = logger;
        this.ring = ring;
        this.timers = timers;
        this.totemPacketSender = sender;
        this.membership = membership;
        this.recovery = recovery;
        this.totalOrderBuffer = totalOrderBuffer;
        this.safeDeliveryQueue = safeDeliveryQueue;
        this.queues = queues;
        this.flowControl = new TokenFlowControl(ring);
        this.messagePacker = messagePacker;
        this.stats = stats;
        this.log = log;
        this.above = above;
    }

    /** Handles a decoded token, which is modified and stored. */
    void onToken(OrfToken token, long nowNanos) {
        ackCarrier.onArrival(token);
        if (!delay.delays(token, longestDelayNanos(token))) {
            visit(token, nowNanos);
        } else if (delay.awaitsChange()
                && token.isOf(ring.ringId)
                && SequenceNumbers.lt(ring.lastTokenSeq, token.tokenSeq)) {
            ackCarrier.preview(token);
        }
    }

    private long longestDelayNanos(OrfToken token) {
        // The file system sends no acknowledgement while its last one is still on the token.
        if (ring.state != TotemState.OPERATIONAL || !isQuiet() || ackCarrier.haveReturned(token)) {
            return 0;
        }
        return PmxcfsTokenDelay.limitNanos(ring.members.size(), ring.parameters.get(TOKEN_MS), ackCarrier.isActive());
    }

    private void visit(OrfToken token, long nowNanos) {
        noteIdleness(token);
        if (!ring.isMyRing(token.ringRep, token.ringSeq)) {
            timers.heartbeat(forward);
            return;
        }
        // A retransmitted token does not show that the current holder is alive, so the heartbeat timer keeps running.
        if (isStale(token)) {
            return;
        }
        watch.onVisit();
        totalOrderBuffer.stopWithholding();
        ring.isInstalledByAll = ring.state == TotemState.OPERATIONAL;
        releaseWhatAllHave(token);
        ackCarrier.onVisit(token);
        safeDeliveryQueue.onVisit();
        messagePacker.flush();
        int aruBefore = ring.lastAru;
        ring.lastAru = token.aru;
        int allowed = flowControl.allowance(token, queues.backlog(), nowNanos);
        stats.onToken(nowNanos, ring.backlog);

        int requestsBefore = token.requestCount();
        growth.onVisit(token, peerCapabilities.isWholeRing(), messagePacker.fullPacketBytes());
        retransmit(token, allowed);
        int retransmitted = growth.used();
        requestMissing(token);
        if (ring.parameters.isOn(CANCEL_TOKEN_HOLD_ON_RETRANSMIT)
                && ring.tokenHeld
                && (requestsBefore > 0 || retransmitted > 0)) {
            ring.tokenHeld = false;
            forward = true;
        }
        number(token, retransmitted + boundByWindow(token, flowControl.forNewMessages(allowed - retransmitted)));
        finish(token, aruBefore);
    }

    /** Records that a client has queued a message for this visit or the next. */
    void onMessage() {
        delay.onMessage();
    }

    void onCommitStep(PmxcfsCommitStep step) {
        delay.onStep(step);
        ackCarrier.onStep(step);
    }

    /**
     * Returns whether the token may stay here briefly: all members are Quorate nodes, and nothing urgent is pending.
     */
    private boolean isQuiet() {
        return peerCapabilities.isWholeRing() && !ring.waitingTransAck && !losses.isLossy() && !queues.hasNext();
    }

    private void finish(OrfToken token, int aruBefore) {
        sendNumbered(token, afterToken());
        if (!numbered.isEmpty()) {
            // If sending fails right after the token, the token still comes back. A client must not have reacted to the
            // lost packets by then, or this node would be two visits ahead of the others.
            totalOrderBuffer.withholdAfter(token.seq - numbered.size());
        }
        flowControl.account(token, growth.used());
        updateAru(token);
        ring.aruCount = token.aru == aruBefore && token.aruAddr != 0 ? ring.aruCount + 1 : 0;
        if (ring.aruCount > ring.parameters.get(FAIL_RECV_CONST) && token.aruAddr == ring.self) {
            sendNumbered(token, 0);
            declareFailure();
        } else {
            passOn(token);
        }
    }

    /**
     * Updates the idle count. This runs before any check, because tokens that are later dropped count too (spec 20
     * §10.8 trap 3).
     */
    private void noteIdleness(OrfToken token) {
        if (token.seq == ring.lastSeq && !ackCarrier.isBusy(token)) {
            timers.startMergeIfIdle();
            ring.seqUnchanged++;
        } else {
            timers.cancelMerge();
            timers.cancelHold();
            ring.seqUnchanged = 0;
        }
        ring.lastSeq = token.seq;
        int limit = ring.parameters.get(SEQNO_UNCHANGED_CONST);
        boolean representative = ring.isRepresentative();
        ring.tokenHeld = representative ? ring.seqUnchanged > limit : ring.seqUnchanged >= limit;
        forward = !(representative && ring.tokenHeld);
    }

    /** Returns whether the token is a duplicate, or so far off that no member of this ring can have sent it. */
    private boolean isStale(OrfToken token) {
        if (SequenceNumbers.lte(token.tokenSeq, ring.lastTokenSeq)) {
            return true;
        }
        int ahead = token.seq - (totalOrderBuffer.current().head() - 1);
        if (Integer.compareUnsigned(ahead, 2 * SortQueue.WINDOW) > 0) {
            stats.rxMsgDropped++;
            return true;
        }
        return false;
    }

    private void releaseWhatAllHave(OrfToken token) {
        if (ring.state == TotemState.OPERATIONAL) {
            totalOrderBuffer.release(
                    SequenceNumbers.min(SequenceNumbers.min(token.aru, ring.lastAru), ring.highDelivered));
        }
    }

    // ---------------------------------------------------------- retransmission

    /** Retransmits the requested messages that this node has (spec 20 §5.2.2). */
    private void retransmit(OrfToken token, int allowed) {
        if (token.requestCount() == 0) {
            return;
        }
        retransmitListLogger.logRequests(token);
        SortQueue queue = totalOrderBuffer.current();
        int i = 0;
        while (i < token.requestCount() && Integer.compareUnsigned(growth.used(), allowed) < 0) {
            MessageBuffer message = token.isRequestOf(i, ring.ringId) ? find(queue, token.requestSeq(i)) : null;
            if (message == null) {
                i++;
                continue;
            }
            totemPacketSender.sendAgain(message);
            token.removeRequest(i);
            stats.mcastRetx++;
            losses.onLoss();
            growth.count(message.length);
        }
    }

    private @Nullable MessageBuffer find(SortQueue queue, int seq) {
        if (!queue.isInRange(seq)) {
            log.debug("sq not in range");
            return null;
        }
        return queue.get(seq);
    }

    /**
     * Requests each missing message, by default from the 5th visit at which it is missing. On a ring that is known to
     * be lossy, one full rotation is enough.
     */
    private void requestMissing(OrfToken token) {
        SortQueue queue = totalOrderBuffer.current();
        if (SequenceNumbers.lte(token.seq, ring.aru)) {
            return;
        }
        int visits = ring.parameters.get(MISS_COUNT_CONST);
        if (losses.isLossy()) {
            visits = Math.min(visits, VISITS_OF_A_ROTATION);
        }
        for (int seq = ring.aru + 1; !token.isRequestListFull() && queue.isInRange(seq); seq++) {
            if (!queue.contains(seq) && queue.countMiss(seq) >= visits && !token.requests(seq)) {
                token.addRequest(ring.ringId, seq);
                losses.onLoss();
            }
            if (seq == token.seq) {
                return;
            }
        }
    }

    // ------------------------------------------------------------ new messages

    /**
     * Limits the allowance, so that no message is numbered that would not fit into a slow member's window (spec 20 §5.1
     * step 13).
     */
    private int boundByWindow(OrfToken token, int allowed) {
        int limit =
                ring.lastReleased + SortQueue.WINDOW - (allowed + ring.parameters.get(WINDOW_SIZE)) * growth.factor();
        return SequenceNumbers.lt(limit, token.seq) ? 0 : allowed;
    }

    /**
     * Numbers queued packets until the visit has used the allowed window slots. The token's sequence number covers all
     * of them.
     */
    private void number(OrfToken token, int allowed) {
        SortQueue queue = totalOrderBuffer.current();
        while (Integer.compareUnsigned(growth.used(), allowed) < 0 && queues.hasNext()) {
            int seq = token.seq + 1;
            if (!queue.isInRange(seq) || queue.contains(seq)) {
                break;
            }
            MessageBuffer message = queues.next();
            queue.put(seq, message);
            numbered.add(message);
            growth.count(message.length);
            losses.onPacket(message.length);
            token.seq = seq;
            ring.highSeqReceived = seq;
        }
        if (!numbered.isEmpty() && ring.state == TotemState.RECOVERY) {
            timers.startTokenRetransmit();
        }
        totalOrderBuffer.advanceAru();
    }

    /** Returns how many packets are sent after the token has been passed on (spec 20 §12.3). */
    private int afterToken() {
        // A member that requests a message at the first visit would request every one of these packets.
        boolean accelerates =
                peerCapabilities.isWholeRing() && ring.parameters.get(MISS_COUNT_CONST) >= VISITS_OF_A_ROTATION;
        long most = accelerates ? Integer.toUnsignedLong(ring.parameters.get(ACCELERATED_MESSAGES)) : 0;
        return (int) Math.min(most, numbered.size() / 2);
    }

    private void sendNumbered(OrfToken token, int keptBack) {
        while (numbered.size() > keptBack) {
            int seq = token.seq + 1 - numbered.size();
            totemPacketSender.sendNew(numbered.remove(), seq);
        }
    }

    // ------------------------------------------------------------------- aru

    private void updateAru(OrfToken token) {
        if (SequenceNumbers.lt(ring.aru, token.aru) || token.aruAddr == ring.self || token.aruAddr == 0) {
            token.aru = ring.aru;
            token.aruAddr = token.aru == token.seq ? 0 : ring.self;
        }
    }

    /**
     * Lists this node as failed and drops the token, because it alone has held back the aru for too many visits (spec
     * 20 §10.5).
     */
    private void declareFailure() {
        log.error("FAILED TO RECEIVE");
        ring.failedToReceive = true;
        if (ring.state == TotemState.RECOVERY) {
            recovery.breakOff();
        }
        ring.failed.add(ring.self);
        membership.enterGather(GatherReason.FAILED_TO_RECEIVE);
    }

    // ------------------------------------------------------------ passing it on

    /**
     * Returns whether to request the held token because this node is missing messages on a lossy ring. While the token
     * is held, each retransmission takes most of a second. However, a member that gets no retransmissions at all must
     * not reach {@code fail_recv_const} any sooner than with corosync, so it stops requesting long before that.
     */
    private boolean isHeldTooEarly(OrfToken token) {
        return ring.tokenHeld
                && losses.isLossy()
                && SequenceNumbers.lt(ring.aru, token.seq)
                && ring.aruCount < ring.parameters.get(FAIL_RECV_CONST) / 4;
    }

    private void passOn(OrfToken token) {
        ring.lastTokenSeq = token.tokenSeq;
        token.tokenSeq++;
        boolean recovered = ring.state == TotemState.RECOVERY && recovery.onVisit(token);
        token.header.nodeId = ring.self;
        totemPacketSender.storeToken(token);
        if (forward) {
            totemPacketSender.sendStoredToken();
        }
        sendNumbered(token, 0);
        timers.startTokenLoss();
        timers.startTokenRetransmit();
        if (ring.isRepresentative() && ring.tokenHeld) {
            timers.startHold();
        }
        timers.heartbeat(forward);
        // This layer has finished its own work, so the layer above may now be called.
        if (recovered) {
            recovery.enterOperational();
        }
        if (ring.state == TotemState.OPERATIONAL) {
            totalOrderBuffer.deliver(ring.highSeqReceived);
        }
        if (isHeldTooEarly(token)) {
            watch.askForToken();
        }
        if (!ring.left) {
            above.onTokenSent();
        }
    }
}
