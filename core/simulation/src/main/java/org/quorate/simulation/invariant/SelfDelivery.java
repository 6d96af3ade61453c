package org.quorate.simulation.invariant;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import org.quorate.totem.ConfigurationChange;

/**
 * Checks self delivery (EVS 3). Unless it fails, a process delivers every packet that it has sent before it enters
 * another regular configuration.
 */
final class SelfDelivery extends Invariant implements Invariant.OfDeliveries {
    private final Map<NodeIncarnation, ArrayDeque<ObservedPacket>> owed = new HashMap<>();
    private final Map<NodeIncarnation, Integer> newest = new HashMap<>();

    @Override
    void onPacketSent(NodeIncarnation process, ObservedPacket packet) {
        if (packet.originator() == process.nodeId() && packet.ring().equals(process.ring())) {
            Integer before = newest.get(process);
            if (before == null || before < packet.seq()) {
                newest.put(process, packet.seq());
                owed.computeIfAbsent(process, key -> new ArrayDeque<>()).add(packet);
            }
        }
    }

    @Override
    public void onDelivered(NodeIncarnation process, ObservedPacket packet) {
        ArrayDeque<ObservedPacket> mine = owed.get(process);
        if (mine != null && packet.originator() == process.nodeId() && !mine.isEmpty()) {
            if (mine.getFirst().seq() == packet.seq()) {
                mine.removeFirst();
            }
        }
    }

    @Override
    void onConfiguration(NodeIncarnation process, ConfigurationChange change) {
        ArrayDeque<ObservedPacket> mine = owed.get(process);
        if (change.kind() != ConfigurationChange.Kind.REGULAR) {
            return;
        }
        newest.remove(process);
        if (mine != null && !mine.isEmpty()) {
            violated(process + " enters ring " + change.ringId() + " without having delivered its own "
                    + mine.getFirst());
            mine.clear();
        }
    }

    @Override
    void onUnchecked(NodeIncarnation process) {
        owed.remove(process);
        newest.remove(process);
    }

    @Override
    void onGone(NodeIncarnation process) {
        owed.remove(process);
        newest.remove(process);
    }
}
