package org.quorate.simulation.files;

import org.quorate.simulation.files.TreeStateAncestry.TreeRevision;

/**
 * Records that a change was acknowledged to its caller.
 *
 * @param point the state of the tree that includes the change
 * @param askedNanos when the caller requested the change
 */
public record WriteAcknowledgement(TreeRevision point, int nodeId, String what, long askedNanos, long atNanos) {

    @Override
    public String toString() {
        return what + " through node " + nodeId + " at " + atNanos / 1_000_000 + " ms, which made version "
                + point.version();
    }
}
