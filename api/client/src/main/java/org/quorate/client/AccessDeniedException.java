package org.quorate.client;

/**
 * Thrown when the node denies a request. Either this user has no access (see the {@code uidgid} section of
 * corosync.conf), or nobody has, as when writing a read-only key.
 */
public final class AccessDeniedException extends ClusterException {
    private static final long serialVersionUID = 1;

    /** Creates an exception whose message names the request and the reason why it failed. */
    public AccessDeniedException(String message) {
        super(message);
    }
}
