package org.quorate.pmxcfs;

/** Thrown if the process cannot start. The message is the line to log. */
final class PmxcfsStartException extends Exception {
    private static final long serialVersionUID = 1L;

    PmxcfsStartException(String message) {
        super(message);
    }

    PmxcfsStartException(String message, Throwable cause) {
        super(message, cause);
    }
}
