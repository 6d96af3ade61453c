package org.quorate.simulation.invariant;

import static org.quorate.config.key.TotemKeys.FAST_RECOVERY;
import static org.quorate.config.key.TotemKeys.MAX_MESSAGES;
import static org.quorate.config.key.TotemKeys.WINDOW_GROWTH;
import static org.quorate.config.key.TotemKeys.WINDOW_SIZE;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RingId;
import org.quorate.config.TotemParameters;
import org.quorate.totem.wire.OrfToken;

/**
 * Checks flow control (Totem, section 4.2; spec 20 §5.2.1). One visit of the token sends at most {@code max_messages}
 * packets, including retransmissions, and the token never counts more than {@code window_size} in a rotation. With
 * {@code fast_recovery}, a visit may send {@code window_growth} times as many packets but no more bytes, and it may
 * send some of them after the token.
 */
final class FlowControlBounds extends Invariant implements Invariant.OfTokens {
    private static final class Visit {
        private int lastToken = -1;
        private RingId ring = RingId.NONE;
        /**
         * The ring of the counted packets. It is tracked separately, because a visit that holds the token ends without
         * sending it if the ring is abandoned.
         */
        private RingId ringOfPackets = RingId.NONE;

        private int sent;
        private long bytes;

        /** The highest sequence number that this process has assigned. */
        private @Nullable Integer highestOwn;

        /**
         * The sequence number of the token when it was sent, or null if a packet of the next visit has been seen since.
         */
        private @Nullable Integer covered;

        private void begin() {
            sent = 0;
            bytes = 0;
            covered = null;
        }
    }

    private static final int FULL_PACKET_BYTES = 65536;

    private final Map<NodeIncarnation, Visit> visits = new HashMap<>();

    @Override
    void onPacketSent(NodeIncarnation process, ObservedPacket packet) {
        count(process, packet);
    }

    @Override
    void onRecoveryPacketSent(NodeIncarnation process, ObservedPacket packet, ObservedPacket inner) {
        count(process, packet);
    }

    private void count(NodeIncarnation process, ObservedPacket packet) {
        Visit visit = visits.computeIfAbsent(process, key -> new Visit());
        if (!visit.ringOfPackets.equals(packet.ring())) {
            visit.ringOfPackets = packet.ring();
            visit.highestOwn = null;
            visit.begin();
        }
        boolean isNew = packet.originator() == process.node().nodeId()
                && (visit.highestOwn == null || packet.seq() - visit.highestOwn > 0);
        if (isNew) {
            visit.highestOwn = packet.seq();
        }
        if (visit.covered != null && !(isNew && packet.seq() - visit.covered <= 0)) {
            visit.begin();
        }
        visit.sent++;
        visit.bytes += packet.length();
        TotemParameters parameters = process.node().node().configuration().totem();
        int most = parameters.get(MAX_MESSAGES);
        int growth = parameters.isOn(FAST_RECOVERY) ? parameters.get(WINDOW_GROWTH) : 1;
        if (visit.sent > (long) most * growth || visit.bytes > (long) most * FULL_PACKET_BYTES) {
            violated(process + " sends " + visit.sent + " packets of " + visit.bytes
                    + " bytes in one visit of the token; max_messages is " + most);
        }
    }

    @Override
    public void onTokenSent(NodeIncarnation process, RingId ring, OrfToken token, long fingerprint, int length) {
        Visit visit = visits.computeIfAbsent(process, key -> new Visit());
        if (visit.lastToken == token.tokenSeq && visit.ring.equals(ring)) {
            return;
        }
        visit.lastToken = token.tokenSeq;
        visit.ring = ring;
        if (visit.covered != null) {
            visit.begin();
        }
        visit.covered = token.seq;
        TotemParameters parameters = process.node().node().configuration().totem();
        if (Integer.compareUnsigned(token.fcc, parameters.get(WINDOW_SIZE)) > 0) {
            violated(process + " passes a token of ring " + ring + " that counts " + Integer.toUnsignedString(token.fcc)
                    + " packets in a rotation; window_size is " + parameters.get(WINDOW_SIZE));
        }
    }

    @Override
    void onGone(NodeIncarnation process) {
        visits.remove(process);
    }
}
