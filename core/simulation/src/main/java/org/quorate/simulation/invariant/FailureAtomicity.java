package org.quorate.simulation.invariant;

import java.util.HashMap;
import java.util.Map;
import org.quorate.base.RingId;
import org.quorate.totem.ConfigurationChange;

/**
 * Checks failure atomicity (EVS 4). Processes that move together from one regular configuration to the next deliver the
 * same packets in between, both before and after the transitional configuration.
 */
final class FailureAtomicity extends Invariant implements Invariant.OfDeliveries {
    private record RingTransition(RingId from, RingId to) {}

    private record Delivered(long regularFingerprint, int regular, long allFingerprint, int all) {}

    private record Outcome(NodeIncarnation process, Delivered delivered) {}

    private final Map<NodeIncarnation, Delivered> current = new HashMap<>();
    private final Map<RingTransition, Outcome> outcomes = new HashMap<>();

    private static final Delivered NOTHING = new Delivered(0, 0, 0, 0);

    @Override
    public void onDelivered(NodeIncarnation process, ObservedPacket packet) {
        Delivered before = current.getOrDefault(process, NOTHING);
        long all = (before.allFingerprint ^ packet.fingerprint()) * 0x9E3779B97F4A7C15L + packet.seq();
        int count = before.all + 1;
        boolean isRegular = process.transitional() == null;
        current.put(
                process,
                new Delivered(
                        isRegular ? all : before.regularFingerprint, isRegular ? count : before.regular, all, count));
    }

    @Override
    void onConfiguration(NodeIncarnation process, ConfigurationChange change) {
        if (change.kind() != ConfigurationChange.Kind.REGULAR) {
            return;
        }
        Delivered delivered = current.getOrDefault(process, NOTHING);
        current.remove(process);
        if (process.regular() == null) {
            return;
        }
        RingTransition ringTransition = new RingTransition(process.ring(), change.ringId());
        Outcome other = outcomes.putIfAbsent(ringTransition, new Outcome(process, delivered));
        if (other != null && !other.delivered.equals(delivered)) {
            violated(process + " and " + other.process + " go from ring " + ringTransition.from + " to "
                    + ringTransition.to
                    + " together, but delivered different packets: " + delivered.regular + " and "
                    + other.delivered.regular
                    + " in the regular configuration, " + delivered.all + " and " + other.delivered.all
                    + " including the transitional one");
        }
    }

    @Override
    void onUnchecked(NodeIncarnation process) {
        current.remove(process);
    }

    @Override
    void onGone(NodeIncarnation process) {
        current.remove(process);
    }
}
