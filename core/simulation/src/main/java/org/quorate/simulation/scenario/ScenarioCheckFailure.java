package org.quorate.simulation.scenario;

/** Signals that a {@code check} line of a script did not hold, although no invariant was violated. */
public final class ScenarioCheckFailure extends AssertionError {
    private static final long serialVersionUID = 1L;

    ScenarioCheckFailure(ScenarioAssertion assertion, String failure) {
        super("Check: " + assertion.text() + ": " + failure);
    }
}
