package org.quorate.engine;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.base.RingId;
import org.quorate.services.votequorum.VotequorumInfo;

/**
 * The quorum status that {@code corosync-quorumtool -s} shows (spec 50 §15).
 *
 * @param provider {@code corosync_votequorum}, or {@code null}, in which case {@code quorate} is true in any ring
 * @param ringId the id of the last synchronized ring
 * @param quorate whether the node has quorum; always false before the first ring, when there are no members
 * @param members the members of the ring, sorted by node id
 * @param votes the votes as this node counts them, or {@code null} without a provider
 */
public record QuorumView(
        @Nullable String provider,
        int nodeId,
        RingId ringId,
        boolean quorate,
        List<Voter> members,
        @Nullable VotequorumInfo votes) {
    public QuorumView {
        members = List.copyOf(members);
    }

    /**
     * One line of the membership table.
     *
     * @param name the name from the node list, or an empty string
     * @param addresses the addresses in link order
     * @param votes the node's votes, or {@code null} without a provider
     */
    public record Voter(
            int nodeId,
            String name,
            List<IpAddress> addresses,
            @Nullable VotequorumInfo votes) {
        public Voter {
            addresses = List.copyOf(addresses);
        }
    }
}
