package org.quorate.client;

/**
 * Reports that a group listener threw an exception, which is the {@linkplain #getCause cause}. The membership has ended
 * and is not restored automatically. To continue, join again and start with the state of a new member.
 */
public class ListenerFailedException extends ClusterException {
    private static final long serialVersionUID = 1;

    /** Creates an exception whose message names the group, and whose cause is what the listener threw. */
    public ListenerFailedException(String message, Throwable cause) {
        super(message, cause);
    }
}
