package org.quorate.daemon.control;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RingId;
import org.quorate.services.report.VoteSummary;

/**
 * The quorum and votes as one node sees them, which is everything that corosync-quorumtool shows (spec 50 §15).
 *
 * @param provider {@code corosync_votequorum}, or {@code null} if no provider is configured
 * @param nodeId the unsigned id of the node that was queried
 * @param ringId the id of the current membership
 * @param quorate whether this node has quorum
 * @param members the nodes of the current membership, in node id order
 * @param votes the vote counts of votequorum, or {@code null} without it
 */
public record QuorumStatus(
        @Nullable String provider,
        int nodeId,
        RingId ringId,
        boolean quorate,
        List<Member> members,
        @Nullable VoteSummary votes) {
    public QuorumStatus {
        members = List.copyOf(members);
    }

    /**
     * A node of the membership.
     *
     * @param votes the node's votes; 0 without votequorum
     * @param name the name from the node list, or {@code null} if it has none
     * @param addresses the numeric addresses in link order; missing links are left out
     * @param qdevice the state that the node reports for its quorum device
     */
    public record Member(
            int nodeId, int votes, @Nullable String name, List<String> addresses, Set<QdeviceFlag> qdevice) {
        public Member {
            addresses = List.copyOf(addresses);
            qdevice = Set.copyOf(qdevice);
        }
    }

    /** The state of a member's quorum device. If {@link #REGISTERED} is absent, tools print NR. */
    public enum QdeviceFlag {
        REGISTERED,
        ALIVE,
        CAST_VOTE,
        MASTER_WINS
    }
}
