package org.quorate.clusterfs.commit;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.clusterfs.commit.LastTerm.Standing;

/**
 * Decides whether a quorate group must wait for absent nodes, because they may have committed changes that none of its
 * members has. Every member computes the same result.
 *
 * <p>Quorum alone does not protect the files, because a node votes even if its pmxcfs does not run. B and C stop pmxcfs, A
 * writes with their votes and fails, and B and C start pmxcfs again. They are a majority, and lack A's changes.
 *
 * <p>Each term passed this rule, so the term after the newest one that the group knows would have needed one of that
 * one's absent members. If the group is a majority, the absent nodes cannot have been one, and could have gone on only
 * by never losing quorum.
 *
 * <p>Nodes of different releases must agree on the result. A correction therefore belongs in the records that a node
 * stores and announces, and not here.
 */
public final class StaleFilesRule {
    private final Map<Integer, LastTerm> present;
    private final List<LastTerm> newest;

    /**
     * Creates the rule for one state exchange.
     *
     * @param present the members' records, by node ID
     */
    public StaleFilesRule(Map<Integer, LastTerm> present) {
        this.present = Map.copyOf(present);
        long number =
                present.values().stream().mapToLong(LastTerm::number).max().orElse(0);
        this.newest = present.values().stream()
                .filter(term -> term.number() == number)
                .toList();
    }

    /**
     * Returns the nodes for which the group must wait, in ascending order; none if it may begin a term.
     *
     * @param version the version that the group's best tree reaches with its pending changes, unsigned
     * @param isMajority whether the members have more than half of the nodes' votes
     */
    public List<Integer> awaited(long version, boolean isMajority) {
        // A has newer files than B, and both promise a term. If A fails before B has copied them, B knows the newest
        // term and is its only present member, but must still wait for A.
        boolean hasTree = newest.stream().anyMatch(term -> Long.compareUnsigned(version, term.version()) >= 0);
        // All three lose power, and A and B boot. Their votes left with them, so C cannot have written since, and they
        // need not wait for it. A lone node with a QDevice's vote cannot tell: its peer may have booted and had that
        // vote.
        boolean isLastTerm = newest.stream().anyMatch(LastTerm::isOpen)
                || (isMajority && newest.stream().noneMatch(this::mayHaveKeptQuorum));
        if (has(Standing.CURRENT) || has(Standing.EXEMPT) || (hasTree && isLastTerm)) {
            return List.of();
        }
        // A and B begin a term after C has stopped, and a power failure erases the end of both trees. No member of the
        // term is absent, but C's disk may have the changes that they lost, so they wait for any other node.
        boolean isTreeLost = !hasTree && absent(LastTerm::members).findAny().isEmpty();
        Stream<Integer> members =
                absent(term -> isTreeLost ? term.voters().votes().keySet() : term.members());
        return Stream.concat(members, isMajority ? Stream.empty() : absent(this::unawareMajority))
                .distinct()
                .sorted(Integer::compareUnsigned)
                .toList();
    }

    /**
     * Returns the nodes for which a minority must wait although they were no members of its last term. pmxcfs is killed on B
     * and C, and A goes on alone with their votes. Then all lose power. The records of B and C are still open, so they take
     * this for a power failure of the whole group, and write as a majority. If A later has quorum without their pmxcfs, it
     * was the only member of its last term, but must wait for one of them.
     *
     * <p>There is no such risk if the term is still open, or if it would have been quorate without those nodes, because then
     * their own records make them wait for A. Nor is there if the nodes outside the term are no majority.
     */
    private Set<Integer> unawareMajority(LastTerm term) {
        Set<Integer> nodes = new HashSet<>(term.uninformed());
        nodes.removeAll(present.keySet());
        boolean hasUsedTheirVotes = nodes.stream().anyMatch(term.voters()::includes)
                && !term.voters().mayBeQuorateWithout(nodes);
        return !term.isOpen() && hasUsedTheirVotes && term.voters().mayBeMajorityWithout(term.members())
                ? nodes
                : Set.of();
    }

    private boolean has(Standing standing) {
        return present.values().stream().anyMatch(term -> term.standing() == standing);
    }

    /**
     * Returns whether the absent members may have gone on without a break. A and B are the members, and C only votes. B loses
     * power, and A keeps quorum with C, so B and C must wait for A. If C was off, B's vote took the quorum with it.
     */
    private boolean mayHaveKeptQuorum(LastTerm term) {
        return term.voters()
                .mayBeQuorateWithout(term.members().stream()
                        .filter(node ->
                                present.getOrDefault(node, LastTerm.NONE).standing() == Standing.LEFT_WITH_VOTE)
                        .collect(Collectors.toSet()));
    }

    /** Returns the absent nodes that were members of the newest term, or were uninformed in it. */
    public Set<Integer> formerMembers() {
        return Stream.concat(absent(LastTerm::members), absent(LastTerm::uninformed))
                .collect(Collectors.toSet());
    }

    private Stream<Integer> absent(Function<LastTerm, Set<Integer>> nodes) {
        return newest.stream().map(nodes).flatMap(Set::stream).distinct().filter(node -> !present.containsKey(node));
    }
}
