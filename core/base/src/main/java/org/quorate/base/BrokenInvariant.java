package org.quorate.base;

import java.util.Arrays;

/**
 * The state of a node is what it can never be (docs/internals/architecture.md, Invariants). State has two kinds of checks: {@code check…} is cheap, holds
 * whatever the network sends, and stops a real node; {@code audit} may take long or count on honest peers, and is for the simulation.
 */
public final class BrokenInvariant extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    private BrokenInvariant(String rule, Object state) {
        super("it must hold that " + rule + "; found " + state);
        // the place that the log names is the rule's
        StackTraceElement[] trace = getStackTrace();
        setStackTrace(Arrays.copyOfRange(trace, Math.min(1, trace.length), trace.length));
    }

    /**
     * Throws one unless the rule holds.
     *
     * @param rule a constant, so that nothing is built while all is well
     * @param state its {@code toString} tells the values
     */
    public static void require(boolean holds, String rule, Object state) {
        if (!holds) {
            throw new BrokenInvariant(rule, state);
        }
    }
}
