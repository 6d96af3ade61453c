package org.quorate.simulation.invariant;

import org.quorate.base.RingId;
import org.quorate.engine.CpgConfiguration;
import org.quorate.engine.NodeEvent;
import org.quorate.simulation.InvariantViolation;
import org.quorate.simulation.OrderHistory.MessageId;
import org.quorate.totem.ConfigurationChange;
import org.quorate.totem.wire.CommitToken;
import org.quorate.totem.wire.MembJoin;
import org.quorate.totem.wire.OrfToken;

/**
 * One invariant, which is checked as events happen. During a call, a {@link NodeIncarnation} still shows the ring that it was
 * in before the event. {@link InvariantChecker} filters out the rings whose id may have been used twice because a state
 * directory was lost.
 */
abstract class Invariant {
    /** An invariant that concerns tokens. Tokens and deliveries are most of a run's events, so only those that need them get them. */
    interface OfTokens {
        /**
         * Called when a token is sent or retransmitted.
         *
         * @param fingerprint the hash of all its bytes
         */
        void onTokenSent(NodeIncarnation process, RingId ring, OrfToken token, long fingerprint, int length);
    }

    /** An invariant that concerns the delivery of ordered packets. */
    interface OfDeliveries {
        void onDelivered(NodeIncarnation process, ObservedPacket packet);
    }

    private ViolationRecorder violations = new ViolationRecorder();

    final void reportTo(ViolationRecorder target) {
        violations = target;
    }

    /** Records a violation. The first one ends the run. */
    final void violated(String text) {
        violations.add(new InvariantViolation(getClass().getSimpleName(), text));
    }

    /** Called after virtual time has passed, whenever the violations are queried. */
    void onTime() {}

    void onStart(NodeIncarnation process) {}

    void onExit(NodeIncarnation process, int status, String where) {}

    void onGone(NodeIncarnation process) {}

    void onStateLost(int nodeId) {}

    /** Called when an ordered packet that is not encapsulated is sent or retransmitted. */
    void onPacketSent(NodeIncarnation process, ObservedPacket packet) {}

    /** Called when an encapsulated packet is sent during recovery. {@code inner} is the old ring's packet inside it. */
    void onRecoveryPacketSent(NodeIncarnation process, ObservedPacket packet, ObservedPacket inner) {}

    /** Called when a join or a leave is sent. */
    void onJoinSent(NodeIncarnation process, MembJoin join) {}

    /** Called when a join or a leave arrives. */
    void onJoinReceived(NodeIncarnation process, MembJoin join) {}

    /** Called when a commit token is sent or retransmitted. */
    void onCommitTokenSent(NodeIncarnation process, CommitToken token) {}

    void onConfiguration(NodeIncarnation process, ConfigurationChange change) {}

    /**
     * Called when the process enters a configuration that is not checked. What is known about its current ring must be
     * discarded.
     */
    void onUnchecked(NodeIncarnation process) {}

    void onEvent(NodeIncarnation process, NodeEvent event) {}

    /** Called when a cpg client has received a complete test message. */
    void onMessage(NodeIncarnation process, long client, MessageId message) {}

    void onCpgConfiguration(NodeIncarnation process, long client, CpgConfiguration change) {}
}
