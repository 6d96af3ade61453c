package org.quorate.client;

import java.util.List;
import org.quorate.base.RingId;

/**
 * Reports that a new ring has been formed and that its nodes have synchronized their group memberships.
 *
 * @param ring the ID of the new ring
 * @param nodes the unsigned IDs of its members
 */
public record RingChange(RingId ring, List<Integer> nodes) {
    /** Copies the list. */
    public RingChange {
        nodes = List.copyOf(nodes);
    }
}
