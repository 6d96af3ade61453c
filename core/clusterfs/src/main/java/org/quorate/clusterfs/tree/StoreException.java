package org.quorate.clusterfs.tree;

/** Thrown if a change could not be stored. The message is the line to log. */
public final class StoreException extends Exception {
    private static final long serialVersionUID = 1L;

    public StoreException(String message) {
        super(message);
    }

    public StoreException(String message, Throwable cause) {
        super(message, cause);
    }
}
