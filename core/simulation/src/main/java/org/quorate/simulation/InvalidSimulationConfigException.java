package org.quorate.simulation;

/** Signals that a configuration cannot be simulated. The message gives the reason. */
public final class InvalidSimulationConfigException extends Exception {
    private static final long serialVersionUID = 1L;

    InvalidSimulationConfigException(String message) {
        super(message);
    }
}
