package org.quorate.services.votequorum;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds the votes of all nodes ever seen, including this one, and of the quorum device (spec 30 §4.3). Dead nodes are
 * kept.
 */
final class Electorate {
    final Voter us;
    /** The votes of the quorum device, whether or not it currently casts them. */
    int deviceVotes;

    /** The sum of the nodelist's votes; 0 without a nodelist. */
    int listedVotes;

    private final List<Voter> voters = new ArrayList<>();

    Electorate(int localNodeId) {
        us = new Voter(localNodeId);
        us.state = NodeState.MEMBER;
        voters.add(us);
    }

    @Nullable
    Voter find(int nodeId) {
        for (Voter voter : voters) {
            if (voter.nodeId == nodeId) {
                return voter;
            }
        }
        return null;
    }

    /**
     * Adds a node before the first one with a larger id, compared as signed numbers, or before the last one if there is
     * none. This is corosync's order. Clients see it in notifications, and nothing else depends on it.
     */
    Voter add(int nodeId) {
        int position = voters.size() - 1;
        for (int i = 0; i < voters.size(); i++) {
            if (voters.get(i).nodeId > nodeId) {
                position = i;
                break;
            }
        }
        Voter voter = new Voter(nodeId);
        voters.add(position, voter);
        return voter;
    }

    /** Returns the nodes in the order that clients see. */
    List<Voter> voters() {
        return voters;
    }

    int memberVotes() {
        long sum = 0;
        for (Voter voter : voters) {
            sum += voter.isMember() ? voter.votes : 0;
        }
        return saturated(sum);
    }

    int memberCount() {
        int count = 0;
        for (Voter voter : voters) {
            count += voter.isMember() ? 1 : 0;
        }
        return count;
    }

    int highestExpectedVotes() {
        int highest = 0;
        for (Voter voter : voters) {
            highest = voter.isMember() ? Math.max(highest, voter.expectedVotes) : highest;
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

    void expectOfMembers(int expectedVotes) {
        for (Voter voter : voters) {
            if (voter.isMember()) {
                voter.expectedVotes = expectedVotes;
            }
        }
    }

    boolean isMember(int nodeId) {
        Voter voter = find(nodeId);
        return voter != null && voter.isMember();
    }

    /** Caps a sum of votes at the largest int. Votes come from the network, and their sum must never wrap around. */
    static int saturated(long votes) {
        return (int) Math.min(votes, Integer.MAX_VALUE);
    }
}
