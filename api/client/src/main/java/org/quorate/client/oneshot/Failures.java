package org.quorate.client.oneshot;

import org.jspecify.annotations.Nullable;
import org.quorate.base.StatusCode;

/** Creates the exceptions of the one-shot mode, so that a tool gets its own checked exception with corosync's status. */
public interface Failures<E extends Exception> {
    /** Returns the class of the exceptions, which must be a checked one. */
    Class<E> type();

    /**
     * Creates an exception.
     *
     * @param status {@link StatusCode#LIBRARY} without a daemon, {@link StatusCode#ACCESS} if it does not serve this user, {@link
     *     StatusCode#SECURITY} if it belongs to another user, {@link StatusCode#TIMEOUT} if it does not answer, else the daemon's answer
     */
    E create(StatusCode status, String message, @Nullable Throwable cause);
}
