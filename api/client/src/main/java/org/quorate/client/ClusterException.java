package org.quorate.client;

import org.jspecify.annotations.Nullable;

/** Thrown when a cluster operation fails. The subclasses identify the reason. */
public class ClusterException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Creates an exception whose message names the request and the reason why it failed. */
    public ClusterException(String message) {
        super(message);
    }

    /** Creates an exception with a message and the underlying cause. */
    public ClusterException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
