package org.quorate.simulation.invariant;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.quorate.base.RingId;
import org.quorate.totem.ConfigurationChange;

/**
 * Checks basic delivery, second part (EVS 1.4). No process delivers a packet twice, not even in another configuration.
 */
final class NoDuplicates extends Invariant implements Invariant.OfDeliveries {
    /**
     * The rings that each process has left. They need no sequence numbers, because none of their packets may be
     * delivered any more.
     */
    private final Map<NodeIncarnation, Set<RingId>> left = new HashMap<>();

    private final Map<NodeIncarnation, Integer> highest = new HashMap<>();

    @Override
    public void onDelivered(NodeIncarnation process, ObservedPacket packet) {
        if (left.getOrDefault(process, Set.of()).contains(packet.ring())) {
            violated(process + " delivers " + packet + " after it left that ring");
        }
        Integer last = packet.ring().equals(process.ring()) ? highest.put(process, packet.seq()) : null;
        if (last != null && last.intValue() == packet.seq()) {
            violated(process + " delivers " + packet + " twice");
        }
    }

    @Override
    void onConfiguration(NodeIncarnation process, ConfigurationChange change) {
        if (change.kind() == ConfigurationChange.Kind.REGULAR) {
            left.computeIfAbsent(process, key -> new HashSet<>()).add(process.ring());
            highest.remove(process);
        }
    }

    @Override
    void onUnchecked(NodeIncarnation process) {
        highest.remove(process);
    }

    @Override
    void onGone(NodeIncarnation process) {
        left.remove(process);
        highest.remove(process);
    }
}
