package org.quorate.simulation;

import org.quorate.base.BrokenInvariant;

/** The invariants of a node's own state that a real node does not check ({@link Node#audit}). Ends the run at once. */
final class InnerState {
    /** Inputs between two looks; a prime, so as not to be in step with the token. Broken state mostly stays broken. */
    private static final int EVERY = 13;

    private int inputs;

    void afterInput(SimulatedNode node) {
        if (++inputs % EVERY == 0) {
            try {
                node.node().audit();
            } catch (BrokenInvariant broken) {
                throw new InvariantViolation("InnerState", node + ": " + broken.getMessage());
            }
        }
    }
}
