package org.quorate.engine;

import java.util.List;
import org.quorate.base.RingId;

/**
 * An event that is delivered to the subscribers of a node, in the order in which it happened. Node ids are unsigned.
 */
public sealed interface NodeEvent {
    /** A new ring is operational, but its services are not yet synchronized. */
    record RingFormed(RingId ringId, List<Integer> members, List<Integer> joined, List<Integer> left)
            implements NodeEvent {
        public RingFormed {
            members = List.copyOf(members);
            joined = List.copyOf(joined);
            left = List.copyOf(left);
        }
    }

    /**
     * The services of all members of the ring have synchronized. The ring is the one that was reported last, even if
     * the next one is already being formed.
     */
    record Synchronized(RingId ringId) implements NodeEvent {}

    /**
     * Quorum was recalculated; {@code quorate} may be unchanged.
     *
     * @param members the members; never empty, because quorum is not reported before there is a ring
     */
    record QuorumChanged(RingId ringId, boolean quorate, List<Integer> members) implements NodeEvent {
        public QuorumChanged {
            members = List.copyOf(members);
        }
    }

    /** The votes were recounted. The votes, the expected votes or neither may have changed. */
    record VotesCounted() implements NodeEvent {}

    /** One link to another node came up or went down. */
    record LinkChanged(int nodeId, int link, boolean up) implements NodeEvent {}

    /** Another node became reachable over at least one link, or unreachable over all links. */
    record ReachabilityChanged(int nodeId, boolean reachable) implements NodeEvent {}
}
