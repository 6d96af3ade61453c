package org.quorate.base;

import java.util.Arrays;

/**
 * Signals that a node's state violates an invariant (docs/internals/architecture.md, Invariants). There are two kinds
 * of checks. A {@code check…} method is cheap, must pass whatever the network sends, and stops a real node if it fails.
 * An {@code audit} method may be slow or assume well-behaved peers, and is meant for the simulation.
 */
public final class BrokenInvariantException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    private BrokenInvariantException(String rule, Object state) {
        super("invariant violated: " + rule + "; actual state: " + state);
        // Drop the top frame, so that the log names the code that checked the rule.
        StackTraceElement[] trace = getStackTrace();
        setStackTrace(Arrays.copyOfRange(trace, Math.min(1, trace.length), trace.length));
    }

    /**
     * Throws this exception unless the rule holds.
     *
     * @param rule a constant string, so that nothing is allocated while the rule holds
     * @param state an object whose {@code toString} shows the relevant values
     */
    public static void require(boolean holds, String rule, Object state) {
        if (!holds) {
            throw new BrokenInvariantException(rule, state);
        }
    }
}
