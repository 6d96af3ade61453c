package org.quorate.totem;

import org.quorate.base.RingId;
import org.quorate.totem.wire.MembJoin;

/**
 * Whether all members are Quorate nodes that go by what they measure. They mark their joins in a byte that corosync sends as 0 and never
 * reads (docs/speed.md). Only speed depends on it: a mark that is missed, or forged, does no harm.
 */
final class Kin {
    private final RingState ring;
    private final TotemTransport below;
    private final NodeSet marked = new NodeSet();
    private RingId judged = RingId.NONE;
    private boolean areAllMarked;

    Kin(RingState ring, TotemTransport below) {
        this.ring = ring;
        this.below = below;
    }

    void onJoin(MembJoin join) {
        if (join.header.encapsulated == MembJoin.OF_QUORATE) {
            marked.add(join.systemFrom);
        } else if (marked.contains(join.systemFrom)) {
            NodeSet sender = new NodeSet();
            sender.add(join.systemFrom);
            marked.set(marked.minus(sender));
        }
    }

    /** Whether this is an installed ring of several such nodes, and of no other. */
    boolean isWholeRing() {
        if (ring.state != TotemState.OPERATIONAL || below.repair() == null) {
            return false;
        }
        if (!judged.equals(ring.ringId)) {
            judged = ring.ringId;
            // who has left may come back as something else
            NodeSet strangers = new NodeSet();
            strangers.set(ring.members.minus(marked));
            marked.set(ring.members.minus(strangers));
            areAllMarked = strangers.isEmpty() && ring.members.size() > 1;
        }
        return areAllMarked;
    }
}
