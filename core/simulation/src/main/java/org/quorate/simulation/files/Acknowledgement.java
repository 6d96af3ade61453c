package org.quorate.simulation.files;

import org.quorate.simulation.files.TreeLineage.Point;

/**
 * A caller was told that a change is done.
 *
 * @param point the tree with the change
 * @param askedNanos when the caller asked for the change
 */
public record Acknowledgement(Point point, int nodeId, String what, long askedNanos, long atNanos) {

    @Override
    public String toString() {
        return what + " through node " + nodeId + " at " + atNanos / 1_000_000 + " ms, which made version "
                + point.version();
    }
}
