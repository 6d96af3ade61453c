package org.quorate.testkit;

/** Aborts every wait in a simulated cluster that has ended. */
final class SimulationOverException extends RuntimeException {
    private static final long serialVersionUID = 1;

    SimulationOverException(String message) {
        super(message);
    }
}
