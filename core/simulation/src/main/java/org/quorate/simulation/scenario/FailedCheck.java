package org.quorate.simulation.scenario;

/** Signals that a {@code check} line of a script did not hold, although no invariant was violated. */
public final class FailedCheck extends AssertionError {
    private static final long serialVersionUID = 1L;

    FailedCheck(Condition condition, String failure) {
        super("Check: " + condition.text() + ": " + failure);
    }
}
