package org.quorate.simulation.invariant;

import static org.quorate.simulation.invariant.DeliveryInConfiguration.contains;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RingId;
import org.quorate.totem.ConfigurationChange;

/**
 * Checks transitional configurations (EVS, section 3; spec 20 §5.6). The members of one come from the same regular
 * configuration and move to the same next one. The process itself is a member, and all members see the same set.
 */
final class TransitionalSets extends Invariant {
    private record RingTransition(NodeIncarnation process, RingId from, int[] together) {}

    private final Map<RingId, List<RingTransition>> passages = new HashMap<>();

    @Override
    void onConfiguration(NodeIncarnation process, ConfigurationChange change) {
        switch (change.kind()) {
            case TRANSITIONAL -> checkTransitional(process, change);
            case REGULAR -> checkPassage(process, change);
        }
    }

    private void checkTransitional(NodeIncarnation process, ConfigurationChange change) {
        ConfigurationChange regular = process.regular();
        if (process.transitional() != null) {
            violated(process + " enters a second transitional configuration in a row, to ring " + change.ringId());
        }
        if (regular == null) {
            return;
        }
        if (!contains(change.members(), process.nodeId())) {
            violated(process + " is not in its own transitional configuration " + Arrays.toString(change.members()));
        }
        for (int member : change.members()) {
            if (!contains(regular.members(), member)) {
                violated(process + " goes to ring " + change.ringId() + " together with node "
                        + Integer.toUnsignedString(member) + ", which was not with it in ring " + regular.ringId());
            }
        }
    }

    private void checkPassage(NodeIncarnation process, ConfigurationChange change) {
        @Nullable ConfigurationChange transitional = process.transitional();
        if (transitional == null || !transitional.ringId().equals(change.ringId())) {
            violated(process + " enters ring " + change.ringId() + " without its transitional configuration");
            return;
        }
        for (int member : transitional.members()) {
            if (process.regular() != null && !contains(change.members(), member)) {
                violated(process + ": node " + Integer.toUnsignedString(member)
                        + " is in the transitional configuration, but not in ring " + change.ringId());
            }
        }
        if (process.regular() == null) {
            return;
        }
        RingTransition mine = new RingTransition(process, process.ring(), transitional.members());
        List<RingTransition> others = passages.computeIfAbsent(change.ringId(), key -> new ArrayList<>());
        for (RingTransition other : others) {
            compare(mine, other, change.ringId());
        }
        others.add(mine);
    }

    private void compare(RingTransition a, RingTransition b, RingId ring) {
        boolean isTogether = a.from.equals(b.from);
        boolean isSeenTogether = contains(a.together, b.process.nodeId()) || contains(b.together, a.process.nodeId());
        if (isSeenTogether && !isTogether) {
            violated(a.process + " and " + b.process + " enter ring " + ring
                    + " in one transitional configuration, but come from " + a.from + " and " + b.from);
        } else if (isTogether && !Arrays.equals(a.together, b.together)) {
            violated(a.process + " and " + b.process + " go from ring " + a.from + " to " + ring + ", but with "
                    + Arrays.toString(a.together) + " and " + Arrays.toString(b.together));
        }
    }
}
