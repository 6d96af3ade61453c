package org.quorate.simulation;

/** Signals that an invariant was violated. */
public final class InvariantViolation extends AssertionError {
    private static final long serialVersionUID = 1L;

    private final String invariant;

    public InvariantViolation(String invariant, String text) {
        super(invariant + ": " + text);
        this.invariant = invariant;
    }

    /** Returns the simple class name of the invariant. */
    public String invariant() {
        return invariant;
    }
}
