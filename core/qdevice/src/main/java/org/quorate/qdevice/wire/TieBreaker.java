package org.quorate.qdevice.wire;

import java.util.Collection;
import java.util.Collections;

/** The node whose partition wins when nothing else decides (spec 80 §2.3). */
public record TieBreaker(int mode, int nodeId) {
    public static final TieBreaker LOWEST = new TieBreaker(1, 0);
    public static final TieBreaker HIGHEST = new TieBreaker(2, 0);
    private static final int NAMED = 3;

    public TieBreaker {
        nodeId = mode == NAMED ? nodeId : 0;
    }

    public static TieBreaker named(int nodeId) {
        return new TieBreaker(NAMED, nodeId);
    }

    public boolean isNamed() {
        return mode == NAMED;
    }

    /**
     * Returns the preferred node of a non-empty collection. A node that is configured by its ID need not be in the
     * collection.
     */
    public int preferred(Collection<Integer> nodeIds) {
        if (isNamed()) {
            return nodeId;
        }
        return equals(LOWEST)
                ? Collections.min(nodeIds, Integer::compareUnsigned)
                : Collections.max(nodeIds, Integer::compareUnsigned);
    }

    @Override
    public String toString() {
        return isNamed()
                ? "Node with node ID " + Integer.toUnsignedString(nodeId)
                : "Node with " + (equals(LOWEST) ? "lowest" : "highest") + " node ID";
    }
}
