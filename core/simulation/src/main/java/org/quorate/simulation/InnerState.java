package org.quorate.simulation;

import org.quorate.base.BrokenInvariantException;

/**
 * Checks the invariants of a node's internal state that a real node does not check ({@link Node#audit}). A violation
 * ends the run at once.
 */
final class InnerState {
    /**
     * The number of inputs between two checks. It is a prime, so that the checks do not fall into step with the token.
     * Sampling is enough, because broken state usually stays broken.
     */
    private static final int EVERY = 13;

    private int inputs;

    void afterInput(SimulatedNode node) {
        if (++inputs % EVERY == 0) {
            try {
                node.node().audit();
            } catch (BrokenInvariantException broken) {
                throw new InvariantViolation("InnerState", node + ": " + broken.getMessage());
            }
        }
    }
}
