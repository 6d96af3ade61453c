package org.quorate.ha.fencing;

import org.quorate.base.VoteTenure;

/**
 * Decides from the QDevice's reports whether the other side can have had the vote since this node was last with a majority of the file
 * systems. In each method, {@code stallMillis} is how long the ring can stall, and so how old the view of the members can be.
 */
final class DeviceVoteHistory {
    private long seenId = VoteTenure.NOT_GRANTED;
    private long seenSinceMillis;

    /** A tenure in which this node is known to have had the newest files. */
    private long keptId = VoteTenure.NOT_GRANTED;

    /** Notes the tenure at a moment at which a majority of the file systems seems to be present. */
    void noteMajority(VoteTenure tenure, long now, long stallMillis) {
        if (tenure.id() != seenId) {
            seenId = tenure.id();
            seenSinceMillis = now;
        }
        // During a stall, the view still shows a peer that has long been cut off, has had the vote, and has moved
        // services. Only a tenure that outlasts a stall is certain to have begun before this node lost its peer.
        if (now - seenSinceMillis >= stallMillis) {
            keptId = seenId;
        }
    }

    /** Returns whether the vote has stayed with this node, which no longer has such a majority. */
    boolean isKept(VoteTenure tenure, long stallMillis) {
        if (tenure.isContested()) {
            // If the vote came only shortly before the smaller ring, the peer may have had it during the stall, and
            // have started this node's services. The stall counts twice, because the node can pause for as long before
            // qnetd drops it.
            keptId = tenure.uncontestedMillis() >= 2 * stallMillis ? tenure.id() : VoteTenure.NOT_GRANTED;
        }
        return tenure.id() == keptId && keptId != VoteTenure.NOT_GRANTED;
    }
}
