package org.quorate.system.differential.checker;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Models the quorum section as votequorum(5) describes it.
 *
 * @param votes the votes of every configured node
 * @param waitForAll whether wait_for_all is on; two_node implies it unless it is switched off
 * @param tieBreaker whether exactly half of the votes suffice if they include the lowest node
 * @param lastManStanding whether the expected votes drop to those of the nodes that stayed quorate
 */
public record VotingRules(
        SortedMap<Integer, Integer> votes,
        boolean twoNode,
        boolean waitForAll,
        boolean tieBreaker,
        boolean lastManStanding) {
    public VotingRules {
        votes = Collections.unmodifiableSortedMap(new TreeMap<>(votes));
    }

    /** Returns rules in which every node has one vote, and more than half of the votes are needed. */
    public static VotingRules majorityOf(int nodes) {
        SortedMap<Integer, Integer> one = new TreeMap<>();
        for (int id = 1; id <= nodes; id++) {
            one.put(id, 1);
        }
        return new VotingRules(one, false, false, false, false);
    }

    /**
     * Applies an option of the quorum section.
     *
     * @throws IllegalArgumentException if the checker has no rule for the option
     */
    public VotingRules with(String option, String value) {
        boolean on = value.equals("1");
        return switch (option) {
            case "two_node" -> new VotingRules(votes, on, waitForAll || on, tieBreaker, lastManStanding);
            case "wait_for_all" -> new VotingRules(votes, twoNode, on, tieBreaker, lastManStanding);
            case "auto_tie_breaker" -> new VotingRules(votes, twoNode, waitForAll, on, lastManStanding);
            case "last_man_standing" -> new VotingRules(votes, twoNode, waitForAll, tieBreaker, on);
            case "last_man_standing_window" -> this;
            default ->
                throw new IllegalArgumentException("the checker has no rule for quorum." + option + ": " + value);
        };
    }

    /** Overrides the votes of some nodes. */
    public VotingRules withVotes(Map<Integer, Integer> some) {
        SortedMap<Integer, Integer> all = new TreeMap<>(votes);
        all.putAll(some);
        return new VotingRules(all, twoNode, waitForAll, tieBreaker, lastManStanding);
    }

    int total() {
        return votesOf(List.copyOf(votes.keySet()));
    }

    int votesOf(List<Integer> members) {
        return members.stream().mapToInt(id -> votes.getOrDefault(id, 0)).sum();
    }

    boolean isAll(List<Integer> members) {
        return members.containsAll(votes.keySet());
    }

    /** Returns whether these nodes have enough votes for quorum, given the expected votes. */
    boolean isEnough(List<Integer> members, int expected) {
        int present = votesOf(members);
        if (twoNode && votes.size() == 2 && present >= 1) {
            return true;
        }
        return present > expected / 2 || (tieBreaker && 2 * present == expected && members.contains(votes.firstKey()));
    }
}
