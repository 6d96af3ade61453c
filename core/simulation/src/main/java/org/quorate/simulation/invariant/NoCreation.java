package org.quorate.simulation.invariant;

import java.util.HashMap;
import java.util.Map;
import org.quorate.base.RingId;

/**
 * Checks basic delivery, first part (EVS 1.3). Every packet that a process delivers was sent by the process that it
 * names, and has not changed in transit. A recovered packet is identical to the one that was sent in the old ring.
 */
final class NoCreation extends Invariant implements Invariant.OfDeliveries {
    private final Map<RingId, SentPacketLog> sent = new HashMap<>();

    @Override
    void onPacketSent(NodeIncarnation process, ObservedPacket packet) {
        SentPacketLog ring = sent.computeIfAbsent(packet.ring(), key -> new SentPacketLog());
        if (packet.originator() == process.nodeId() && !ring.contains(packet.seq())) {
            ring.add(packet);
        } else {
            requireSent(process, packet, "sends");
        }
    }

    @Override
    void onRecoveryPacketSent(NodeIncarnation process, ObservedPacket packet, ObservedPacket inner) {
        requireSent(process, inner, "recovers");
    }

    @Override
    public void onDelivered(NodeIncarnation process, ObservedPacket packet) {
        requireSent(process, packet, "delivers");
    }

    private void requireSent(NodeIncarnation process, ObservedPacket packet, String verb) {
        SentPacketLog ring = sent.get(packet.ring());
        if (ring == null || !ring.contains(packet.seq())) {
            violated(process + " " + verb + " " + packet + ", which nobody sent");
        } else if (ring.fingerprint(packet.seq()) != packet.fingerprint()) {
            violated(process + " " + verb + " " + packet + " with other bytes than were sent under that number by node "
                    + ring.originator(packet.seq()));
        }
    }
}
