package org.quorate.services.votequorum;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Holds the votes of all nodes ever seen, including this one, and of the quorum device (spec 30 §4.3). Dead nodes are
 * kept.
 */
final class NodeVoteTable {
    final NodeVotes us;
    /** The votes of the quorum device, whether or not it currently casts them. */
    int deviceVotes;

    /** The sum of the nodelist's votes; 0 without a nodelist. */
    int listedVotes;

    /** The nodelist's votes by node id; empty without a nodelist, or if an entry has no id. */
    Map<Integer, Integer> listedVotesByNode = Map.of();

    private final List<NodeVotes> voters = new ArrayList<>();

    NodeVoteTable(int localNodeId) {
        us = new NodeVotes(localNodeId);
        us.state = NodeState.MEMBER;
        voters.add(us);
    }

    @Nullable
    NodeVotes find(int nodeId) {
        for (NodeVotes nodeVotes : voters) {
            if (nodeVotes.nodeId == nodeId) {
                return nodeVotes;
            }
        }
        return null;
    }

    /**
     * Adds a node before the first one with a larger id, compared as signed numbers, or before the last one if there is
     * none. This is corosync's order. Clients see it in notifications, and nothing else depends on it.
     */
    NodeVotes add(int nodeId) {
        int position = voters.size() - 1;
        for (int i = 0; i < voters.size(); i++) {
            if (voters.get(i).nodeId > nodeId) {
                position = i;
                break;
            }
        }
        NodeVotes nodeVotes = new NodeVotes(nodeId);
        voters.add(position, nodeVotes);
        return nodeVotes;
    }

    /** Returns the nodes in the order that clients see. */
    List<NodeVotes> voters() {
        return voters;
    }

    int memberVotes() {
        long sum = 0;
        for (NodeVotes nodeVotes : voters) {
            sum += nodeVotes.isMember() ? nodeVotes.votes : 0;
        }
        return saturated(sum);
    }

    int memberCount() {
        int count = 0;
        for (NodeVotes nodeVotes : voters) {
            count += nodeVotes.isMember() ? 1 : 0;
        }
        return count;
    }

    int highestExpectedVotes() {
        int highest = 0;
        for (NodeVotes nodeVotes : voters) {
            highest = nodeVotes.isMember() ? Math.max(highest, nodeVotes.expectedVotes) : highest;
        }
        return highest;
    }

    /**
     * Returns the expected votes, including those of a quorum device. A node expects the votes from
     * {@code device.votes} only once all nodes have been present (spec 30 §4.4, step 15), so
     * {@link #highestExpectedVotes} may include them on one node and not on another.
     */
    long expectedVotesWithDevice() {
        return Math.max(highestExpectedVotes(), deviceVotes == 0 ? 0 : (long) listedVotes + deviceVotes);
    }

    /** Returns whether two numbers of expected votes are those of the node list, once with and once without the device's votes. */
    boolean differOnlyByDevice(int one, int other) {
        return Math.min(one, other) == listedVotes && Math.max(one, other) == (long) listedVotes + deviceVotes;
    }

    void expectOfMembers(int expectedVotes) {
        for (NodeVotes nodeVotes : voters) {
            if (nodeVotes.isMember()) {
                nodeVotes.expectedVotes = expectedVotes;
            }
        }
    }

    boolean isMember(int nodeId) {
        NodeVotes nodeVotes = find(nodeId);
        return nodeVotes != null && nodeVotes.isMember();
    }

    /** Caps a sum of votes at the largest int. Votes come from the network, and their sum must never wrap around. */
    static int saturated(long votes) {
        return (int) Math.min(votes, Integer.MAX_VALUE);
    }
}
