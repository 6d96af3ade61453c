package org.quorate.clusterfs.replication;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.base.JoinCounts;
import org.quorate.clusterfs.commit.LastTerm;

/**
 * Where the votes of the cluster are.
 *
 * @param votes the votes of the configured nodes, by node ID; empty without a node list
 * @param ring the IDs of the nodes in the group's ring
 * @param joins the join counts of the ring's nodes, if the ring is quorate
 * @param needed the fewest votes of nodes with which a partition can be quorate
 */
public record VoteLayout(
        Map<Integer, Integer> votes,
        Set<Integer> ring,
        JoinCounts joins,
        int needed,
        boolean hasDevice,
        boolean isTwoNode) {
    /** The layout when nothing is known about the nodes. */
    public static final VoteLayout UNKNOWN = new VoteLayout(Map.of(), Set.of(), JoinCounts.NONE, 0, false, false);

    /** Returns the sum of the votes of all nodes. */
    public static long totalOf(Map<Integer, Integer> votes) {
        long total = 0;
        for (int each : votes.values()) {
            total += each;
        }
        return total;
    }

    LastTerm.Voters voters() {
        return new LastTerm.Voters(
                votes.keySet().stream()
                        .collect(Collectors.toMap(
                                node -> node, node -> ring.contains(node) ? votes.getOrDefault(node, 0) : 0)),
                needed);
    }

    /** Returns whether every majority of the nodes' votes includes one of these nodes. */
    boolean isInEveryMajority(Set<Integer> nodes) {
        return !votes.isEmpty() && 2 * votesOf(nodes) >= totalOf(votes);
    }

    /** Returns whether these nodes have more than half of the nodes' votes. */
    public boolean isMajority(Set<Integer> nodes) {
        return 2 * votesOf(nodes) > totalOf(votes);
    }

    /** Returns whether the cluster has two nodes with equal votes. Only such a cluster uses a witness. */
    boolean isPair() {
        return votes.size() == 2 && Set.copyOf(votes.values()).size() == 1;
    }

    boolean mayBeQuorate(Set<Integer> nodes) {
        return votesOf(nodes) >= needed;
    }

    /** Returns the sum of the votes of these nodes. A node that is not configured has none. */
    public long votesOf(Set<Integer> nodes) {
        return nodes.stream().mapToLong(node -> votes.getOrDefault(node, 0)).sum();
    }
}
