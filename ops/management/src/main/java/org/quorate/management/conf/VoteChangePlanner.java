package org.quorate.management.conf;

import java.math.BigInteger;
import java.util.List;

/**
 * Divides a change of one node's votes into safe steps. A partition can leave some nodes with the corosync.conf before a step and the others
 * with the one after it, so every majority of the one must share a node with every majority of the other. A step of one vote always does.
 */
public final class VoteChangePlanner {
    private final int otherVotes;

    /** Bit n is set if some of the other nodes have exactly n votes together. */
    private final BigInteger sums;

    /**
     * Creates the steps for one node.
     *
     * @param others the votes of each other listed node, running or not
     */
    VoteChangePlanner(List<Integer> others) {
        otherVotes = others.stream().mapToInt(Integer::intValue).sum();
        sums = others.stream().reduce(BigInteger.ONE, (set, votes) -> set.or(set.shiftLeft(votes)), BigInteger::or);
    }

    /** Returns the steps for a listed node. */
    public static VoteChangePlanner of(EditableCorosyncConf conf, NodelistEntry node) {
        return new VoteChangePlanner(conf.nodes().stream()
                .filter(other -> !other.equals(node))
                .map(NodelistEntry::votes)
                .toList());
    }

    /** Returns whether a node can lose all of these votes in one step. */
    public boolean canLoseAtOnce(int votes) {
        return votes <= mostSafeAfter(0);
    }

    /** Returns whether the others have no majority without a node that has these votes. Such a node can take any number at once. */
    public boolean isInEveryMajority(int votes) {
        return votes >= otherVotes;
    }

    /**
     * Returns the votes after the next step from {@code votes} to {@code wanted}, which must differ. A step of more than one vote also keeps
     * quorum during the reload, when a node may count the lower votes against the higher expectation.
     *
     * @param present the votes in the ring, with those of this node
     */
    public int next(int votes, int wanted, int present) {
        if (wanted > votes) {
            int mostWithQuorum = 2 * present - otherVotes - 1;
            return isInEveryMajority(votes)
                    ? wanted
                    : Math.max(votes + 1, Math.min(wanted, Math.min(mostSafeAfter(votes), mostWithQuorum)));
        }
        int spare = present - quorum(votes);
        int next = Math.min(votes - 1, Math.max(wanted, votes - spare));
        while (mostSafeAfter(next) < votes) {
            next++;
        }
        return next;
    }

    /** Returns the most votes with which this node has no majority among the nodes that a majority at {@code votes} can do without. */
    private int mostSafeAfter(int votes) {
        if (isInEveryMajority(votes)) {
            return Integer.MAX_VALUE;
        }
        int dispensable = otherVotes - quorum(votes);
        while (!sums.testBit(dispensable)) {
            dispensable--;
        }
        return otherVotes - 2 * dispensable;
    }

    private int quorum(int votes) {
        return (otherVotes + votes) / 2 + 1;
    }
}
