package org.quorate.client;

/**
 * A listener of a group threw something, its {@linkplain #getCause cause}: the membership is over and is not taken up again by itself. To
 * go on, join again, with a state that a new member has.
 */
public class ListenerFailedException extends ClusterException {
    private static final long serialVersionUID = 1;

    /** Says whose listener it was and what it threw. */
    public ListenerFailedException(String message, Throwable cause) {
        super(message, cause);
    }
}
