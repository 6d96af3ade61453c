package org.quorate.totem;

import static org.quorate.config.key.TotemKeys.CONSENSUS_MS;
import static org.quorate.config.key.TotemKeys.NETMTU;
import static org.quorate.config.key.TotemKeys.TOKEN_MS;

import org.quorate.base.RandomSource;
import org.quorate.base.RingId;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Log;
import org.quorate.base.time.Timers;
import org.quorate.base.wire.Endian;
import org.quorate.config.TotemParameters;
import org.quorate.totem.queue.MessageBufferPool;
import org.quorate.totem.wire.CommitToken;
import org.quorate.totem.wire.DecodeResult;
import org.quorate.totem.wire.McastMessage;
import org.quorate.totem.wire.MembJoin;
import org.quorate.totem.wire.MergeDetect;
import org.quorate.totem.wire.MessageType;
import org.quorate.totem.wire.OrfToken;
import org.quorate.totem.wire.TokenHoldCancel;
import org.quorate.totem.wire.TotemHeader;

/**
 * Implements one node's side of the Totem single ring protocol with process groups (spec 20). This class decides what
 * an event means in the node's current state (the table of spec 20 §4.6), and delegates the parts of the protocol to
 * other classes.
 *
 * <p>It is deterministic and single-threaded. The inputs are bytes, timer expiries and messages to send. Packets leave
 * through {@link TotemTransport}, and ordered messages and configuration changes through {@link TotemListener}. After
 * each input, the node calls {@link #runLocal} until it returns false.
 */
public final class Totem implements OrderedSender {
    /** The text that is logged when the transport does not provide the sender's address. */
    private static final String UNKNOWN_ADDRESS = "(unknown)";

    private static final int CONTINUOUS_GATHER_LIMIT = 3;
    private static final int CONTINUOUS_SEND_FAILURES_LIMIT = 30;
    private static final long NANOS_PER_MS = 1_000_000;

    private final RingState ring;
    private final TotemLog log;
    private final Timers timers;
    private final TotemTransport transport;
    private final SrpStats stats = new SrpStats();
    private final LoopbackQueue loopback = new LoopbackQueue();
    private final RingTimers ringTimers;
    private final PauseDetector pauses;
    private final TotemPacketSender totemPacketSender;
    private final PacketLossEstimator losses;
    private final PeerCapabilities peerCapabilities;
    private final ExitNotices exitNotices;
    private final FastTokenRetransmitter watch;
    private final MergeBackoff mergeBackoff;
    private final MinorityTimeout minority;
    private final MembershipProtocol membership;
    private final MembershipMessageHandler membershipMessages;
    private final TotemMessageReassembler reassembler;
    private final TotalOrderBuffer totalOrderBuffer;
    private final SendQueues queues;
    private final MessagePacker messagePacker;
    private final RingRecovery recovery;
    private final TokenAckCarrier ackCarrier;
    private final OrfTokenHandler visit;
    private final ConfigurationChangeNotifier configurations;
    private final SafeDeliveryQueue safeDeliveryQueue;
    private final MessageBufferPool pool;

    private final OrfToken orfToken = new OrfToken();
    private final McastMessage mcast = new McastMessage();
    private RingObserver observer = RingObserver.NONE;
    private SendQueueLevel queueLevel = SendQueueLevel.GOOD;

    /**
     * Creates an instance that has not been started yet.
     *
     * @param localNodeId the id of this node, not 0
     * @param storedRingSeq the last value that a previous process passed to {@code store}, or 0 if there is none
     */
    public Totem(
            int localNodeId,
            TotemParameters parameters,
            long storedRingSeq,
            Timers timers,
            Log log,
            RandomSource random,
            TotemTransport below,
            RingSequenceStore store,
            TotemListener above) {
        if (localNodeId == 0) {
            throw new IllegalArgumentException("0 is not a valid node id");
        }
        this.timers = timers;
        this.transport = below;
        this.log = new TotemLog(log);
        // The sequence starts one above the stored one, so that a restarted node's joins are not stale (spec 20 §6).
        ring = new RingState(localNodeId, parameters, new RingId(localNodeId, storedRingSeq + 1));
        pool = new MessageBufferPool();
        ringTimers = new RingTimers(timers, ring, new TimerExpiryHandler());
        pauses = new PauseDetector(ring, timers);
        totemPacketSender = new TotemPacketSender(ring, below, loopback, stats);
        losses = new PacketLossEstimator(below);
        peerCapabilities = new PeerCapabilities(ring, below);
        exitNotices = new ExitNotices(ring);
        watch = new FastTokenRetransmitter(ring, timers, below, totemPacketSender, losses);
        totemPacketSender.afterToken(watch::onSent);
        mergeBackoff = new MergeBackoff(ring, ringTimers, this.log);
        minority = new MinorityTimeout(ring, timers, below, above, this::evictDeaf);
        membership = new MembershipProtocol(
                ring,
                ringTimers,
                totemPacketSender,
                random,
                store,
                stats,
                this.log,
                mergeBackoff,
                below,
                exitNotices,
                peerCapabilities,
                minority);
        reassembler = new TotemMessageReassembler(above, this.log, stats);
        totalOrderBuffer = new TotalOrderBuffer(ring, this.log, pool, reassembler);
        queues = new SendQueues(ring, pool, this.log);
        messagePacker = new MessagePacker(below.packingMtu(parameters.get(NETMTU)), ring, pool, queues, stats, losses);
        queues.onSwitch(messagePacker::flushBeforeSwitch);
        configurations = new ConfigurationChangeNotifier(reassembler, above);
        recovery = new RingRecovery(
                ring,
                ringTimers,
                totemPacketSender,
                membership,
                totalOrderBuffer,
                queues,
                pool,
                random,
                stats,
                this.log,
                configurations,
                mergeBackoff);
        membershipMessages = new MembershipMessageHandler(
                ring,
                timers,
                below,
                ringTimers,
                membership,
                recovery,
                mergeBackoff,
                exitNotices,
                peerCapabilities,
                pauses,
                stats,
                this.log);
        safeDeliveryQueue = new SafeDeliveryQueue(ring);
        ackCarrier = new TokenAckCarrier(ring, peerCapabilities, queues, messagePacker);
        visit = new OrfTokenHandler(
                ring,
                ringTimers,
                totemPacketSender,
                membership,
                recovery,
                totalOrderBuffer,
                safeDeliveryQueue,
                queues,
                messagePacker,
                stats,
                this.log,
                above,
                watch,
                losses,
                peerCapabilities,
                ackCarrier,
                timers,
                new RetransmitListLogger(timers, below, this.log));
        this.log.debug("waiting_trans_ack changed to %d", 1);
        this.log.parameters(parameters, MessagePacker.effectiveMtu(parameters.get(NETMTU)), true);
    }

    /** Sets the observer that sees everything this node sends and delivers from now on. */
    public void observe(RingObserver observer) {
        this.observer = observer;
        totemPacketSender.observe(observer);
        totalOrderBuffer.observe(observer);
        configurations.observe(observer);
    }

    // ------------------------------------------------------------- life cycle

    /**
     * Makes this node take part in exit notices (docs/internals/failure-detection.md#daemon-crash). Call it before {@link #start}.
     *
     * @param incarnation a random number, not 0, that no other process of this node has had
     */
    public void setIncarnation(long incarnation) {
        ring.incarnation = incarnation;
    }

    /**
     * Returns the message that informs the {@link #exitNoticeRecipients} that this process has exited. It changes with
     * {@link #ringId}.
     */
    public byte[] exitNotice() {
        return exitNotices.encodeOwn();
    }

    /**
     * Returns the members of the ring that {@link #ringId} names, which may not be installed yet. The result is empty
     * unless all of them support exit notices.
     */
    public int[] exitNoticeRecipients() {
        return exitNotices.areUnderstoodByAll() ? ring.newMembers.toArray() : new int[0];
    }

    /** Starts looking for other nodes. It is called once the interface is up. */
    public void start() {
        if (ring.started || ring.left) {
            return;
        }
        ring.started = true;
        log.debug("Created or loaded sequence id %s for this ring.", ring.ringId);
        pauses.start();
        ringTimers.startStatistics();
        membership.enterGather(GatherReason.INTERFACE_CHANGE);
    }

    /** Announces that this node is leaving (spec 20 §4.9). Nothing that is received afterwards has an effect. */
    public void leave() {
        if (ring.left) {
            return;
        }
        ring.left = true;
        if (ring.started) {
            log.debug("sending join/leave message");
            totemPacketSender.sendLeave();
        }
        loopback.clear();
        ringTimers.stopAll();
        minority.stop();
        pauses.stop();
    }

    /** Applies new parameters. A running timer keeps its duration until it is started again. */
    public void reconfigure(TotemParameters parameters) {
        ring.parameters = parameters;
        messagePacker.setMtu(transport.packingMtu(parameters.get(NETMTU)));
        log.parameters(parameters, MessagePacker.effectiveMtu(parameters.get(NETMTU)), false);
    }

    /** Acts as if the token had been lost (cmap {@code runtime.force_gather}). */
    public void forceGather() {
        if (isRunning()) {
            onTokenLoss();
        }
    }

    /**
     * Evicts a member: forms a new ring without it at once, and informs the others through the failed list of this
     * node's joins. This is done only if all gathering nodes will accept that list. They ignore the list of a node
     * outside their ring (spec 20 §4.7), and would evict this node too. In that case the eviction is left to the
     * timeouts.
     *
     * @param reason the text that follows, for example, "node 3" in the log
     */
    public void evict(int nodeId, String reason) {
        if (!isRunning()
                || nodeId == ring.self
                || !ring.members.contains(nodeId)
                || (ring.failed.contains(nodeId) && !ring.isTentative)) {
            return;
        }
        if (ring.isInstalledByAll && ring.members.isSuperset(ring.proc.minus(ring.failed))) {
            log.departure(EventCode.NODE_EVICTED, nodeId, reason);
            membership.undoTentativeGather();
            breakOffRecovery();
            ring.failed.add(nodeId);
            membership.enterGather(GatherReason.MEMBER_DEPARTED);
        }
    }

    private void evictDeaf(int[] nodeIds) {
        log.warning(
                "No ring has formed within the consensus timeout. Evicting node %s, which answered hardly any pings. Check the network for packet loss.",
                NodeIds.join(nodeIds, " "));
        breakOffRecovery();
        for (int nodeId : nodeIds) {
            ring.failed.add(nodeId);
            mergeBackoff.onEvicted(nodeId);
        }
        membership.enterGather(GatherReason.MINORITY_TIMEOUT);
    }

    /**
     * Leaves the ring and forms a single-node ring, from any state and without waiting for agreement. The node later
     * merges with the others as after a partition, so all of them see it leave and rejoin.
     */
    public void isolate() {
        if (!isRunning()) {
            return;
        }
        breakOffRecovery();
        membership.isolate();
    }

    private void breakOffRecovery() {
        if (ring.state == TotemState.RECOVERY) {
            recovery.breakOff();
        }
    }

    /**
     * Returns whether a member's process has exited, according to its leave message or exit notice. The result is still
     * valid while the next configuration is delivered.
     */
    public boolean hasExited(int nodeId) {
        return ring.exited.contains(nodeId);
    }

    private boolean isRunning() {
        return ring.started && !ring.left;
    }

    // ---------------------------------------------------------------- sending

    @Override
    public boolean send(TotemGroup group, byte[] header, byte[] payload, int offset, int length) {
        if (ring.left) {
            return false;
        }
        requestToken();
        boolean taken = messagePacker.send(group, header, payload, offset, length);
        if (taken) {
            visit.onMessage();
        } else {
            log.debug("queue full");
        }
        return taken;
    }

    @Override
    public void onCommitStep(PmxcfsCommitStep step) {
        visit.onCommitStep(step);
    }

    @Override
    public void carryAcksFor(AckCollector collector) {
        ackCarrier.setCollector(collector);
    }

    @Override
    public boolean carryAck(int pid, byte[] ack, int offset) {
        if (ring.left || !ackCarrier.offer(pid, ack, offset)) {
            return false;
        }
        requestToken();
        visit.onMessage();
        return true;
    }

    @Override
    public boolean hasRoomFor(int bytes) {
        return !ring.left && messagePacker.hasRoomFor(bytes);
    }

    /** Returns the fill level of the send queue, on which the rate limit for clients is based (spec 20 §7.5). */
    public SendQueueLevel queueLevel() {
        queueLevel = queueLevel.next(messagePacker.fillPercent());
        return queueLevel;
    }

    @Override
    public void synchronizationComplete() {
        if (ring.waitingTransAck) {
            queues.endSynchronization();
            reassembler.useTrans(false);
        }
    }

    @Override
    public void requestToken() {
        watch.askForToken();
    }

    /**
     * Sets how much of the ring's window this node can handle. With a lower value all members send less, and at 0 %
     * almost nothing, until the value is raised again. The token keeps rotating as usual.
     *
     * @param percent 0 to 100
     */
    public void openWindow(int percent) {
        boolean more = percent > ring.windowPercent;
        ring.windowPercent = percent;
        if (more) {
            requestToken();
        }
    }

    @Override
    public void whenSafe(Runnable action) {
        safeDeliveryQueue.await(action);
    }

    // ---------------------------------------------------------------- queries

    /**
     * Returns the id of the current ring. While a ring is being formed, this is its id, although it may never be
     * installed.
     */
    public RingId ringId() {
        return ring.ringId;
    }

    /** Returns the installed membership in ascending order. It is empty before the first ring. */
    public int[] members() {
        return ring.members.toArray();
    }

    /** Returns whether a node is in this node's proc set (spec 20 §8). */
    public boolean isReachable(int nodeId) {
        return ring.proc.contains(nodeId);
    }

    public TotemState state() {
        return ring.state;
    }

    /** Returns whether a synchronisation is in progress, during which regular messages wait. */
    public boolean isWaitingForSynchronization() {
        return ring.waitingTransAck;
    }

    public SrpStats stats() {
        return stats;
    }

    /**
     * Checks the cheap invariants. It is meant for the end of each input.
     *
     * @throws org.quorate.base.BrokenInvariantException if one does not hold
     */
    public void check() {
        if (isRunning()) {
            ring.check();
            totalOrderBuffer.check();
        }
    }

    /** Checks the remaining invariants, in the same way as {@link #check}. */
    public void audit() {
        if (isRunning()) {
            ring.audit();
            totalOrderBuffer.audit();
        }
    }

    RingState ring() {
        return ring;
    }

    // -------------------------------------------------------------- reception

    /**
     * Handles one message from this node to itself, as a separate input.
     *
     * @return whether there was one
     */
    public boolean runLocal() {
        if (loopback.isEmpty()) {
            return false;
        }
        byte[] message = loopback.takeFirst();
        receive(message, 0, loopback.takenLength());
        return true;
    }

    /** Handles one totem message from the network, with any content. The bytes are valid only during the call. */
    public void onPacket(byte[] buffer, int offset, int length) {
        receive(buffer, offset, length);
    }

    private void receive(byte[] buffer, int offset, int length) {
        if (!isRunning()) {
            return;
        }
        if (length < TotemHeader.BYTES) {
            log.warning("Message received from %s is too short...  Ignoring %d.", UNKNOWN_ADDRESS, length);
            return;
        }
        Endian order = TotemHeader.byteOrder(buffer, offset);
        if (order == null) {
            log.warning(
                    "Message received from %s has bad magic number (probably sent by %s).. Ignoring",
                    UNKNOWN_ADDRESS, InvalidMessageTexts.probableSender(buffer, offset));
            return;
        }
        if (TotemHeader.version(buffer, offset) != TotemHeader.VERSION) {
            log.warning(
                    "Message received from %s has unsupported version %d... Ignoring",
                    UNKNOWN_ADDRESS, TotemHeader.version(buffer, offset));
            return;
        }
        MessageType type = MessageType.of(TotemHeader.type(buffer, offset));
        if (type == null) {
            log.warning(
                    "Message received from %s has wrong type...  ignoring %d.",
                    UNKNOWN_ADDRESS, TotemHeader.type(buffer, offset));
            stats.rxMsgDropped++;
            return;
        }
        stats.countReceived(type);
        dispatch(type, buffer, offset, length, order);
    }

    private void dispatch(MessageType type, byte[] buffer, int offset, int length, Endian order) {
        switch (type) {
            case ORF_TOKEN -> {
                if (isValid(type, orfToken.decode(buffer, offset, length, order)) && !ring.orfTokenDiscard) {
                    onOrfToken();
                }
            }
            case MCAST -> {
                if (isValid(type, mcast.decode(buffer, offset, length, order))) {
                    onMcast(buffer, offset, length);
                }
            }
            case MEMB_MERGE_DETECT -> {
                MergeDetect detect = new MergeDetect();
                if (isValid(type, detect.decode(buffer, offset, length, order))) {
                    membershipMessages.onMergeDetect(detect);
                }
            }
            case MEMB_JOIN -> {
                MembJoin join = new MembJoin();
                if (isValid(type, join.decode(buffer, offset, length, order))) {
                    observer.onJoinReceived(join);
                    membershipMessages.onJoin(join);
                }
            }
            case MEMB_COMMIT_TOKEN -> {
                CommitToken token = new CommitToken();
                if (isValid(type, token.decode(buffer, offset, length, order))) {
                    membershipMessages.onCommitToken(token);
                }
            }
            case TOKEN_HOLD_CANCEL -> {
                TokenHoldCancel cancel = new TokenHoldCancel();
                if (isValid(type, cancel.decode(buffer, offset, length, order))) {
                    onHoldCancel(cancel);
                }
            }
        }
    }

    private boolean isValid(MessageType type, DecodeResult decodeResult) {
        if (decodeResult == DecodeResult.VALID) {
            return true;
        }
        stats.rxMsgDropped++;
        String word = type.word();
        switch (decodeResult) {
            case TOO_LONG -> log.warning("Received %s message is too long...  ignoring.", word);
            case CORRUPT -> log.warning(InvalidMessageTexts.corruption(type), word);
            default -> log.warning("Received %s message is too short...  ignoring.", word);
        }
        return false;
    }

    // ------------------------------------------- event × state (spec 20 §4.6)

    private void onOrfToken() {
        switch (ring.state) {
            case OPERATIONAL, RECOVERY -> visit.onToken(orfToken, timers.nowNanos());
            case GATHER, COMMIT -> {}
        }
    }

    private void onMcast(byte[] buffer, int offset, int length) {
        if (!mcast.isOf(ring.ringId)) {
            membershipMessages.onForeignMcast(mcast.systemFrom);
            return;
        }
        if (log.isTrace()) {
            log.trace("Received ringid (%s) seq %x", ring.ringId, mcast.seq);
        }
        switch (ring.state) {
            case OPERATIONAL -> {
                if (!mcast.isEncapsulated()) {
                    if (totalOrderBuffer.store(mcast, buffer, offset, length)) {
                        losses.onPacket(length);
                    } else {
                        losses.onLoss();
                    }
                    totalOrderBuffer.deliver(ring.highSeqReceived);
                }
            }
            case GATHER -> {
                // While the old ring's state is saved, the regular queue belongs to that ring, whatever the current
                // ring id is.
                if (!mcast.isEncapsulated() && !ring.oldRingStateSaved) {
                    totalOrderBuffer.store(mcast, buffer, offset, length);
                }
            }
            case RECOVERY -> {
                if (mcast.isEncapsulated()) {
                    totalOrderBuffer.store(mcast, buffer, offset, length);
                } else {
                    recovery.onDivergence();
                }
            }
            case COMMIT -> {}
        }
    }

    private void onHoldCancel(TokenHoldCancel cancel) {
        if (!cancel.ringId.equals(ring.ringId)) {
            return;
        }
        ring.seqUnchanged = 0;
        if (ring.isRepresentative() && ring.state != TotemState.GATHER) {
            totemPacketSender.sendStoredToken();
            ringTimers.startTokenRetransmit();
        }
        if (ring.state == TotemState.OPERATIONAL) {
            watch.expect();
        }
    }

    private void onTokenLoss() {
        switch (ring.isTentative ? TotemState.OPERATIONAL : ring.state) {
            case OPERATIONAL -> {
                log.debug("The token was lost in the OPERATIONAL state.");
                log.notice(
                        EventData.of(EventCode.TOKEN_TIMED_OUT),
                        "A processor failed, forming new configuration: token timed out (%dms), waiting %dms for"
                                + " consensus.",
                        ring.parameters.get(TOKEN_MS),
                        ring.parameters.get(CONSENSUS_MS));
                if (ring.isTentative) {
                    membership.undoTentativeGather();
                } else {
                    membership.enterGather(GatherReason.TOKEN_LOST_IN_OPERATIONAL);
                }
                stats.operationalTokenLost++;
            }
            case GATHER -> {
                log.debug("The consensus timeout expired (%dms).", ring.parameters.get(CONSENSUS_MS));
                membership.consensusExpired();
                membership.enterGather(GatherReason.CONSENSUS_EXPIRED);
                stats.gatherTokenLost++;
            }
            case COMMIT -> {
                log.debug("The token was lost in the COMMIT state.");
                transport.onCommitTokenLost();
                membership.enterGather(GatherReason.TOKEN_LOST_IN_COMMIT);
                stats.commitTokenLost++;
            }
            case RECOVERY -> {
                log.debug("The token was lost in the RECOVERY state.");
                recovery.onTokenLoss();
                ring.orfTokenDiscard = true;
            }
        }
    }

    /** Handles expired timers according to the current state (spec 20 §4.6). */
    private final class TimerExpiryHandler implements RingTimers.ExpiryHandler {
        @Override
        public void onTokenLoss() {
            Totem.this.onTokenLoss();
        }

        @Override
        public void onTokenWarning() {
            long sinceMs = (timers.nowNanos() - stats.lastTokenNanos()) / NANOS_PER_MS;
            if (ring.state == TotemState.OPERATIONAL || ring.state == TotemState.RECOVERY) {
                log.notice(
                        EventData.of(EventCode.TOKEN_LATE).withAmount(sinceMs),
                        "Token has not been received in %d ms ",
                        sinceMs);
            }
            ringTimers.startTokenWarning();
        }

        @Override
        public void onTokenRetransmit() {
            if (ring.state != TotemState.GATHER) {
                totemPacketSender.sendStoredToken();
                ringTimers.startTokenRetransmit();
            }
            if (ring.state == TotemState.OPERATIONAL) {
                watch.expect();
            }
        }

        @Override
        public void onHold() {
            if (ring.state == TotemState.OPERATIONAL || ring.state == TotemState.RECOVERY) {
                totemPacketSender.sendStoredToken();
            }
        }

        @Override
        public void onMerge() {
            if (ring.state == TotemState.OPERATIONAL && ring.isRepresentative() && !mergeBackoff.isQuiet()) {
                totemPacketSender.sendMergeDetect();
            }
        }

        @Override
        public void onJoin() {
            membership.repeatJoin();
        }

        @Override
        public void onJoinDelay() {
            if (ring.state == TotemState.GATHER) {
                membership.sendJoin();
            }
        }

        @Override
        public void onConsensus() {
            if (ring.state == TotemState.GATHER) {
                membership.consensusExpired();
            }
        }

        @Override
        public void onHeartbeat() {
            log.debug("HeartBeat Timer expired Invoking token loss mechanism in state %d ", ring.state.number());
            Totem.this.onTokenLoss();
        }

        @Override
        public void onDivergence() {
            if (ring.state == TotemState.RECOVERY) {
                recovery.onTokenLoss();
            }
        }

        @Override
        public void onStatistics() {
            stats.timeSinceTokenLastReceivedMs = (timers.nowNanos() - stats.lastTokenNanos()) / NANOS_PER_MS;
            boolean gathers = stats.continuousGather > CONTINUOUS_GATHER_LIMIT;
            stats.firewallEnabledOrNicFailure =
                    gathers || transport.continuousSendFailures() > CONTINUOUS_SEND_FAILURES_LIMIT;
            if (stats.firewallEnabledOrNicFailure) {
                log.mainWarning(
                        "Totem is unable to form a cluster because of an operating system or network fault (reason: %s)."
                                + " The most common cause of this message is that the local firewall is configured"
                                + " improperly.",
                        gathers
                                ? "totem is continuously in gather state"
                                : "number of multicast sendmsg failures is above threshold");
            }
            pool.trim();
            losses.age();
            ringTimers.startStatistics();
        }
    }
}
