package org.quorate.base;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How often each member has joined a ring of the local node. A node that was paused and evicted can merge straight
 * back, and only these counts show that the others have had rings without it.
 *
 * @param byNode the counts by unsigned node ID. They begin again when the local daemon restarts
 */
public record JoinCounts(Map<Integer, Long> byNode) {
    /** The counts when none have been read. */
    public static final JoinCounts NONE = new JoinCounts(Map.of());

    /** Copies the map. */
    public JoinCounts {
        byNode = Map.copyOf(byNode);
    }

    /** Returns the nodes that have been in every ring of the local node since the earlier counts were read. */
    public Set<Integer> stayedSince(JoinCounts earlier) {
        return byNode.entrySet().stream()
                .filter(node -> node.getValue().equals(earlier.byNode.get(node.getKey())))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
