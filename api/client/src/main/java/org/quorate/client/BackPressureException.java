package org.quorate.client;

/**
 * Thrown when a listener sends a message while flow control blocks this client until it has read more events. Waiting
 * would deadlock, because the listener's thread is the one that reads them. Send from another thread, or send later.
 */
public final class BackPressureException extends ClusterException {
    private static final long serialVersionUID = 1;

    /** Creates an exception whose message names the request and the reason why it failed. */
    public BackPressureException(String message) {
        super(message);
    }
}
