package org.quorate.client;

import org.quorate.base.StatusCode;

/** Thrown when the node understood a request but refused it. */
public final class RequestRefusedException extends ClusterException {
    private static final long serialVersionUID = 1;

    /** The status code that the node returned. */
    private final StatusCode status;

    /** Creates an exception whose message names the request, with the status code that the node returned. */
    public RequestRefusedException(String message, StatusCode status) {
        super(message);
        this.status = status;
    }

    /** Returns the reason, as a status code of corosync's libraries (spec 50 §13). */
    public StatusCode status() {
        return status;
    }
}
