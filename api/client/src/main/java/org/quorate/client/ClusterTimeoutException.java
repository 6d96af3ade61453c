package org.quorate.client;

/** Thrown when an operation does not complete in time. The operation may still take effect later. */
public final class ClusterTimeoutException extends ClusterException {
    private static final long serialVersionUID = 1;

    /** Creates an exception whose message names the request and the reason why it failed. */
    public ClusterTimeoutException(String message) {
        super(message);
    }
}
