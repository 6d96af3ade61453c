package org.quorate.simulation.lease;

/** An invariant does not hold. The message begins with its name. */
final class Violation extends RuntimeException {
    private static final long serialVersionUID = 1;

    Violation(String invariant, String text) {
        super(invariant + ": " + text);
    }

    String describe() {
        return String.valueOf(getMessage());
    }
}
