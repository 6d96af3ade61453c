package org.quorate.client;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when the node is unreachable: it is not running, or the connection to it was lost and has not been restored
 * yet.
 */
public final class ClusterUnavailableException extends ClusterException {
    private static final long serialVersionUID = 1;

    /** Creates an exception whose message names the request and the reason why it failed. */
    public ClusterUnavailableException(String message) {
        super(message);
    }

    /** Creates an exception with a message and the underlying cause. */
    public ClusterUnavailableException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
