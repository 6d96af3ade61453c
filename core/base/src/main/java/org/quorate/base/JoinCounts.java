package org.quorate.base;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How often each member has joined a ring of the local node. A node that was paused and evicted can merge straight
 * back, and only these counts show that the others have had rings without it.
 *
 * @param byNode the counts by unsigned node ID. They begin again when the local daemon restarts
 * @param gone those of the nodes that had left again when the counts were read
 */
public record JoinCounts(Map<Integer, Long> byNode, Set<Integer> gone) {
    /** The counts when none have been read. */
    public static final JoinCounts NONE = new JoinCounts(Map.of(), Set.of());

    /** Copies the collections. */
    public JoinCounts {
        byNode = Map.copyOf(byNode);
        gone = Set.copyOf(gone);
    }

    /** Returns the nodes that have been in every ring of the local node since the earlier counts were read. */
    public Set<Integer> stayedSince(JoinCounts earlier) {
        return byNode.keySet().stream()
                .filter(node -> !gone.contains(node) && !earlier.gone.contains(node) && !hasJoined(node, earlier))
                .collect(Collectors.toSet());
    }

    /** Returns the nodes that have joined since the earlier counts were read. */
    public Set<Integer> joinedSince(JoinCounts earlier) {
        return byNode.keySet().stream().filter(node -> hasJoined(node, earlier)).collect(Collectors.toSet());
    }

    private boolean hasJoined(int node, JoinCounts earlier) {
        return !Objects.equals(byNode.get(node), earlier.byNode.get(node));
    }
}
