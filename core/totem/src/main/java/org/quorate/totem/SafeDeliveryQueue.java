package org.quorate.totem;

import java.util.ArrayDeque;
import org.quorate.base.RingId;
import org.quorate.totem.queue.SequenceNumbers;

/**
 * Defers actions until every member has received what was delivered here before them. This is Totem's safe delivery
 * (Amir et al., "The Totem Single-Ring Ordering and Membership Protocol", 1995), which corosync does not offer. It
 * serves the few decisions that must not get ahead of a member that lacks the message on which they depend.
 */
final class SafeDeliveryQueue {
    private record PendingAction(RingId ringId, int seq, Runnable action) {}

    private final RingState ring;
    private final ArrayDeque<PendingAction> waiting = new ArrayDeque<>();

    SafeDeliveryQueue(RingState ring) {
        this.ring = ring;
    }

    /**
     * Runs the action in a later token visit, before anything is sent in that visit. The action never runs if this node
     * leaves first.
     */
    void await(Runnable action) {
        RingId delivering = ring.state == TotemState.OPERATIONAL ? ring.ringId : RingId.NONE;
        waiting.add(new PendingAction(delivering, ring.highDelivered, action));
    }

    /**
     * Runs the actions that have become safe. It is called at each token visit, after the messages that all members
     * have were freed.
     */
    void onVisit() {
        while (!waiting.isEmpty() && isSafe(waiting.element())) {
            waiting.remove().action.run();
        }
    }

    /**
     * Returns whether an action may run. For an action from an older ring, it is enough that all members have installed
     * the new ring: those that came from the old one have recovered and delivered its messages by then.
     */
    private boolean isSafe(PendingAction first) {
        return ring.state == TotemState.OPERATIONAL
                && ring.isInstalledByAll
                && (!first.ringId.equals(ring.ringId) || SequenceNumbers.lte(first.seq, ring.lastReleased));
    }
}
