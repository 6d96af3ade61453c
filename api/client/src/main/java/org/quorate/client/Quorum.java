package org.quorate.client;

import java.util.List;
import org.quorate.base.RingId;

/**
 * The quorum state and the membership of this node's partition. Only a quorate partition may write.
 *
 * @param quorate whether the partition has quorum
 * @param ring the ring to which this state applies
 * @param nodes the unsigned IDs of the members, in ring order
 */
public record Quorum(boolean quorate, RingId ring, List<Integer> nodes) {
    /** Copies the list. */
    public Quorum {
        nodes = List.copyOf(nodes);
    }
}
