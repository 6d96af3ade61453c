package org.quorate.totem;

import org.quorate.base.RingId;
import org.quorate.totem.wire.CommitToken;
import org.quorate.totem.wire.MembJoin;

/**
 * Whether all members are Quorate nodes that go by what they measure. They mark their joins in a byte that corosync sends as 0 and never
 * reads (docs/operating/speed.md). Only speed depends on it: a mark that is missed, or forged, does no harm.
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

    /** Marks a new commit token if all members' joins were marked. Only a token with incarnations is sure to reach no older release. */
    void addTo(CommitToken token) {
        if (token.incarnations.length > 0 && marked.isSuperset(token.addr)) {
            token.header.encapsulated = MembJoin.OF_QUORATE;
        }
    }

    /** This node commits to the ring of the token, whose mark stands for the joins that this node has missed. */
    void onCommit(CommitToken token) {
        if (token.incarnations.length > 0 && token.header.encapsulated == MembJoin.OF_QUORATE) {
            marked.addAll(token.addr);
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
