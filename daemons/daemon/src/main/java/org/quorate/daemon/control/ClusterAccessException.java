package org.quorate.daemon.control;

import org.quorate.base.StatusCode;

/** Thrown if a request could not be answered or was rejected. */
public final class ClusterAccessException extends Exception {
    private static final long serialVersionUID = 1L;

    private final StatusCode status;

    public ClusterAccessException(StatusCode status, String message) {
        super(message);
        this.status = status;
    }

    public ClusterAccessException(StatusCode status, String message, Throwable cause) {
        super(message, cause);
        this.status = status;
    }

    /**
     * Returns the reason: {@link StatusCode#LIBRARY} if no daemon is running, {@link StatusCode#ACCESS} if access is
     * denied, {@link StatusCode#TIMEOUT} if the daemon does not answer, and otherwise the status that the daemon
     * returned.
     */
    public StatusCode status() {
        return status;
    }
}
