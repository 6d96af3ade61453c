package org.quorate.simulation.invariant;

import java.util.HashMap;
import java.util.Map;
import org.quorate.totem.ConfigurationChange;

/**
 * Checks totally ordered delivery (EVS 6; spec 20 §5.5). A process delivers the packets of a ring in the order of their
 * sequence numbers, which all processes share. There are no gaps in the regular configuration. In the transitional one,
 * members that have left may leave gaps.
 */
final class TotalOrder extends Invariant implements Invariant.OfDeliveries {
    private final Map<NodeIncarnation, Integer> last = new HashMap<>();

    @Override
    public void onDelivered(NodeIncarnation process, ObservedPacket packet) {
        if (!packet.ring().equals(process.ring())) {
            return;
        }
        Integer before = last.put(process, packet.seq());
        if (before == null) {
            return;
        }
        int step = packet.seq() - before;
        if (step < 0) {
            violated(process + " delivers " + packet + " after number " + Integer.toUnsignedString(before));
        } else if (step > 1 && process.transitional() == null) {
            violated(process + " delivers " + packet + " in the regular configuration, but skips the numbers after "
                    + Integer.toUnsignedString(before));
        }
    }

    @Override
    void onConfiguration(NodeIncarnation process, ConfigurationChange change) {
        if (change.kind() == ConfigurationChange.Kind.REGULAR) {
            last.remove(process);
        }
    }

    @Override
    void onUnchecked(NodeIncarnation process) {
        last.remove(process);
    }

    @Override
    void onGone(NodeIncarnation process) {
        last.remove(process);
    }
}
