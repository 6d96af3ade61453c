package org.quorate.totem;

import org.quorate.base.RingId;
import org.quorate.totem.wire.CommitToken;
import org.quorate.totem.wire.MembJoin;

/**
 * Detects whether all members are Quorate nodes that use adaptive loss recovery. Such nodes mark their joins in a byte
 * that corosync sends as 0 and never reads (docs/internals/ring-optimizations.md). Only performance depends on this, so a missed or
 * forged mark does no harm.
 */
final class PeerCapabilities {
    private final RingState ring;
    private final TotemTransport below;
    private final NodeSet marked = new NodeSet();
    private RingId judged = RingId.NONE;
    private boolean areAllMarked;

    PeerCapabilities(RingState ring, TotemTransport below) {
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

    /**
     * Marks a new commit token if the joins of all members were marked. Only a token with incarnations is guaranteed
     * not to reach an older release.
     */
    void addTo(CommitToken token) {
        if (token.incarnations.length > 0 && marked.isSuperset(token.addr)) {
            token.header.encapsulated = MembJoin.OF_QUORATE;
        }
    }

    /**
     * Handles the commit token of the ring to which this node commits. The token's mark stands in for joins that this
     * node has missed.
     */
    void onCommit(CommitToken token) {
        if (token.incarnations.length > 0 && token.header.encapsulated == MembJoin.OF_QUORATE) {
            marked.addAll(token.addr);
        }
    }

    /** Returns whether the installed ring has more than one member and all of them are marked. */
    boolean isWholeRing() {
        if (ring.state != TotemState.OPERATIONAL || below.repair() == null) {
            return false;
        }
        if (!judged.equals(ring.ringId)) {
            judged = ring.ringId;
            // The marks of nodes that have left are dropped, because they may return running other software.
            NodeSet strangers = new NodeSet();
            strangers.set(ring.members.minus(marked));
            marked.set(ring.members.minus(strangers));
            areAllMarked = strangers.isEmpty() && ring.members.size() > 1;
        }
        return areAllMarked;
    }
}
