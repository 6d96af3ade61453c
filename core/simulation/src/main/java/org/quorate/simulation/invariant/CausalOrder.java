package org.quorate.simulation.invariant;

import java.util.HashMap;
import java.util.Map;
import org.quorate.totem.ConfigurationChange;

/**
 * Checks causal delivery (EVS 5). A packet that a process sends after it has delivered or sent another one of the same
 * ring has a higher sequence number, so that no process delivers it first.
 */
final class CausalOrder extends Invariant implements Invariant.OfDeliveries {
    private final Map<NodeIncarnation, Integer> known = new HashMap<>();
    private final Map<NodeIncarnation, Integer> sent = new HashMap<>();

    @Override
    void onPacketSent(NodeIncarnation process, ObservedPacket packet) {
        if (packet.originator() != process.nodeId() || !packet.ring().equals(process.ring())) {
            return;
        }
        Integer highest = sent.get(process);
        if (highest != null && packet.seq() <= highest) {
            return; // This is a retransmission, which NoCreation compares with the first copy.
        }
        sent.put(process, packet.seq());
        Integer delivered = known.get(process);
        if (delivered != null && packet.seq() <= delivered) {
            violated(process + " sends " + packet + " though it delivered number " + Integer.toUnsignedString(delivered)
                    + " of that ring before");
        }
    }

    @Override
    public void onDelivered(NodeIncarnation process, ObservedPacket packet) {
        if (packet.ring().equals(process.ring())) {
            known.put(process, packet.seq());
        }
    }

    @Override
    void onConfiguration(NodeIncarnation process, ConfigurationChange change) {
        if (change.kind() == ConfigurationChange.Kind.REGULAR) {
            forget(process);
        }
    }

    @Override
    void onUnchecked(NodeIncarnation process) {
        forget(process);
    }

    @Override
    void onGone(NodeIncarnation process) {
        forget(process);
    }

    private void forget(NodeIncarnation process) {
        known.remove(process);
        sent.remove(process);
    }
}
