package org.quorate.simulation;

/** Signals that a configuration cannot be simulated. The message gives the reason. */
public final class RefusedClusterException extends Exception {
    private static final long serialVersionUID = 1L;

    RefusedClusterException(String message) {
        super(message);
    }
}
