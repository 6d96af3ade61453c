package org.quorate.simulation.invariant;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RingId;
import org.quorate.base.wire.Endian;
import org.quorate.config.cmap.Cmap;
import org.quorate.engine.CpgConfiguration;
import org.quorate.engine.NodeEvent;
import org.quorate.simulation.InvariantViolation;
import org.quorate.simulation.OrderHistory;
import org.quorate.simulation.SimulatedNode;
import org.quorate.simulation.SimulationFingerprint;
import org.quorate.simulation.SimulationObserver;
import org.quorate.totem.ConfigurationChange;
import org.quorate.totem.wire.CommitToken;
import org.quorate.totem.wire.DecodeResult;
import org.quorate.totem.wire.McastMessage;
import org.quorate.totem.wire.MembJoin;
import org.quorate.totem.wire.MessageType;
import org.quorate.totem.wire.OrfToken;
import org.quorate.totem.wire.TotemHeader;

/**
 * Checks all protocol invariants during a run. It observes what the nodes send, deliver and store, and passes that to
 * each {@link Invariant}. Call {@link #throwIfViolated()} after each part of the run; no exception is ever thrown into
 * a node.
 *
 * <p>One exception applies to all invariants: a node whose state directory was lost may reuse ring ids. Rings with such
 * a node as their representative are no longer checked, up to the highest ring sequence that it had reached.
 */
public final class InvariantChecker implements SimulationObserver {
    private final ViolationRecorder violations = new ViolationRecorder();
    private final QuorumSafety quorumSafety = new QuorumSafety();
    private final List<Invariant> all = List.of(
            new NoCreation(),
            new NoDuplicates(),
            new TotalOrder(),
            new DeliveryInConfiguration(),
            new SelfDelivery(),
            new FailureAtomicity(),
            new CausalOrder(),
            new TransitionalSets(),
            new Consensus(),
            new MembershipAgreement(),
            new NoEarlyEviction(),
            new RingIdMonotonicity(),
            new TokenUniqueness(),
            new FlowControlBounds(),
            new BufferBounds(),
            quorumSafety,
            new NoSplitBrain(),
            new MajorityKeepsQuorum(),
            new SynchronizedRing(),
            new CpgAgreement(),
            new NoUnexpectedExit());
    private final List<Invariant.OfTokens> ofTokens = select(Invariant.OfTokens.class);
    private final List<Invariant.OfDeliveries> ofDeliveries = select(Invariant.OfDeliveries.class);
    private final Map<Integer, NodeIncarnation> processes = new HashMap<>();
    private final Map<Integer, Long> highestRing = new HashMap<>();
    private final Map<Integer, Long> reusable = new HashMap<>();
    private final ObservedPacket.Decoder packets = new ObservedPacket.Decoder();
    private final OrfToken token = new OrfToken();
    private RingId lastTokenRing = RingId.NONE;

    public InvariantChecker() {
        all.forEach(invariant -> invariant.reportTo(violations));
    }

    private <T> List<T> select(Class<T> kind) {
        return all.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /**
     * Reports the first violation of the run, if there was one.
     *
     * @throws InvariantViolation if an invariant was violated
     */
    public void throwIfViolated() {
        all.forEach(Invariant::onTime);
        InvariantViolation first = violations.first();
        if (first != null) {
            throw first;
        }
    }

    /**
     * Returns whether this configuration guarantees a single quorate partition, as long as nobody lowers the expected
     * votes.
     */
    public static boolean guaranteesOneQuorum(Cmap map) {
        return QuorumSafety.isGuaranteedBy(map);
    }

    /**
     * Records that an operator has set the expected votes on a node. The consequences are the operator's responsibility
     * until the votes of a larger ring have raised them again.
     */
    public void onVotesSetByHand(SimulatedNode node) {
        NodeIncarnation process = process(node);
        if (process != null) {
            quorumSafety.onVotesSetByHand(process);
        }
    }

    private @Nullable NodeIncarnation process(SimulatedNode node) {
        NodeIncarnation process = processes.get(node.nodeId());
        return process != null && process.incarnation() == node.incarnation() ? process : null;
    }

    private boolean isReusable(RingId ring) {
        return !reusable.isEmpty()
                && Long.compareUnsigned(ring.seq(), reusable.getOrDefault(ring.rep(), -1L)) <= 0
                && reusable.containsKey(ring.rep());
    }

    @Override
    public void onStart(SimulatedNode node) {
        NodeIncarnation process = new NodeIncarnation(node);
        processes.put(node.nodeId(), process);
        all.forEach(invariant -> invariant.onStart(process));
    }

    @Override
    public void onExit(SimulatedNode node, int status, String where) {
        NodeIncarnation process = process(node);
        if (process != null) {
            all.forEach(invariant -> invariant.onExit(process, status, where));
        }
    }

    @Override
    public void onGone(SimulatedNode node) {
        NodeIncarnation process = process(node);
        if (process != null) {
            processes.remove(node.nodeId());
            all.forEach(invariant -> invariant.onGone(process));
        }
    }

    @Override
    public void onStateLost(SimulatedNode node) {
        reusable.put(node.nodeId(), highestRing.getOrDefault(node.nodeId(), 0L));
        all.forEach(invariant -> invariant.onStateLost(node.nodeId()));
    }

    @Override
    public void onRingPacketSent(SimulatedNode node, byte[] packet, int offset, int length) {
        NodeIncarnation process = process(node);
        if (process == null) {
            return;
        }
        MessageType type = MessageType.of(TotemHeader.type(packet, offset));
        if (type == null) {
            return;
        }
        switch (type) {
            case ORF_TOKEN -> onTokenSent(process, packet, offset, length);
            case MCAST -> onPacketSent(process, packet, offset, length);
            case MEMB_JOIN -> onJoinSent(process, packet, offset, length);
            case MEMB_COMMIT_TOKEN -> onCommitTokenSent(process, packet, offset, length);
            case MEMB_MERGE_DETECT, TOKEN_HOLD_CANCEL -> {
                // No invariant concerns these messages.
            }
        }
    }

    @Override
    public void onJoinReceived(SimulatedNode node, MembJoin join) {
        NodeIncarnation process = process(node);
        if (process != null) {
            all.forEach(invariant -> invariant.onJoinReceived(process, join));
        }
    }

    private void onJoinSent(NodeIncarnation process, byte[] bytes, int offset, int length) {
        MembJoin join = new MembJoin();
        if (join.decode(bytes, offset, length, Endian.LITTLE) != DecodeResult.VALID) {
            throw new IllegalArgumentException(process + " sent a malformed join");
        }
        for (Invariant invariant : all) {
            invariant.onJoinSent(process, join);
        }
    }

    private void onCommitTokenSent(NodeIncarnation process, byte[] bytes, int offset, int length) {
        CommitToken commit = new CommitToken();
        if (commit.decode(bytes, offset, length, Endian.LITTLE) != DecodeResult.VALID) {
            throw new IllegalArgumentException(process + " sent a malformed commit token");
        }
        for (Invariant invariant : all) {
            invariant.onCommitTokenSent(process, commit);
        }
    }

    private void onTokenSent(NodeIncarnation process, byte[] bytes, int offset, int length) {
        if (token.decode(bytes, offset, length, Endian.LITTLE) != DecodeResult.VALID) {
            throw new IllegalArgumentException(process + " sent a malformed token");
        }
        if (!token.isOf(lastTokenRing)) {
            lastTokenRing = new RingId(token.ringRep, token.ringSeq);
            noteRing(lastTokenRing);
        }
        if (!isReusable(lastTokenRing)) {
            long fingerprint = SimulationFingerprint.of(bytes, offset, length);
            for (Invariant.OfTokens invariant : ofTokens) {
                invariant.onTokenSent(process, lastTokenRing, token, fingerprint, length);
            }
        }
    }

    /** Records the highest ring sequence that a representative has used, whether or not the ring was installed. */
    private void noteRing(RingId ring) {
        highestRing.merge(ring.rep(), ring.seq(), (a, b) -> Long.compareUnsigned(a, b) < 0 ? b : a);
    }

    private void onPacketSent(NodeIncarnation process, byte[] bytes, int offset, int length) {
        ObservedPacket packet = packets.decode(bytes, offset, length);
        if (isReusable(packet.ring())) {
            return;
        }
        if (!packets.isEncapsulated(bytes, offset)) {
            for (Invariant invariant : all) {
                invariant.onPacketSent(process, packet);
            }
            return;
        }
        ObservedPacket inner =
                packets.decode(bytes, offset + McastMessage.HEADER_BYTES, length - McastMessage.HEADER_BYTES);
        if (!isReusable(inner.ring())) {
            for (Invariant invariant : all) {
                invariant.onRecoveryPacketSent(process, packet, inner);
            }
        }
    }

    @Override
    public void onRingPacketDelivered(SimulatedNode node, byte[] packet, int offset, int length) {
        NodeIncarnation process = process(node);
        if (process == null || packets.isEncapsulated(packet, offset)) {
            return;
        }
        ObservedPacket delivered = packets.decode(packet, offset, length);
        if (!isReusable(delivered.ring())) {
            for (Invariant.OfDeliveries invariant : ofDeliveries) {
                invariant.onDelivered(process, delivered);
            }
        }
    }

    @Override
    public void onRingConfiguration(SimulatedNode node, ConfigurationChange change) {
        NodeIncarnation process = process(node);
        if (process == null) {
            return;
        }
        noteRing(change.ringId());
        if (!isReusable(change.ringId()) && !isReusable(process.ring())) {
            for (Invariant invariant : all) {
                invariant.onConfiguration(process, change);
            }
        } else {
            all.forEach(invariant -> invariant.onUnchecked(process));
        }
        process.enter(change);
    }

    @Override
    public void onEvent(SimulatedNode node, NodeEvent event) {
        NodeIncarnation process = process(node);
        if (process != null) {
            for (Invariant invariant : all) {
                invariant.onEvent(process, event);
            }
        }
    }

    @Override
    public void onMessage(
            SimulatedNode node, long client, int senderNodeId, int pid, byte[] buffer, int offset, int length) {
        NodeIncarnation process = process(node);
        OrderHistory.@Nullable MessageId message = OrderHistory.identify(buffer, offset, length);
        if (process != null && message != null && !isReusable(process.ring())) {
            for (Invariant invariant : all) {
                invariant.onMessage(process, client, message);
            }
        }
    }

    @Override
    public void onConfiguration(SimulatedNode node, long client, CpgConfiguration change) {
        NodeIncarnation process = process(node);
        if (process != null) {
            for (Invariant invariant : all) {
                invariant.onCpgConfiguration(process, client, change);
            }
        }
    }
}
