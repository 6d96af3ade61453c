package org.quorate.system;

import java.util.List;

/**
 * A membership that a node has logged.
 *
 * @param representative the node id in the ring id
 * @param seq the sequence number in the ring id
 * @param members the node ids, in the order in which they were logged
 * @param formedMillis the local wall-clock time at which the ring formed
 */
public record LoggedMembership(int representative, long seq, List<Integer> members, long formedMillis) {

    /** Returns the ring id as corosync prints it. */
    public String ringId() {
        return Integer.toHexString(representative) + "." + Long.toHexString(seq);
    }

    /** Returns whether both have the same ring id and members, regardless of when the ring formed. */
    public boolean isSameRing(LoggedMembership other) {
        return representative == other.representative && seq == other.seq && members.equals(other.members);
    }

    @Override
    public String toString() {
        return ringId() + members;
    }
}
