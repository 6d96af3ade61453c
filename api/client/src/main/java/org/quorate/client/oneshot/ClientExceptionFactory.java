package org.quorate.client.oneshot;

import org.jspecify.annotations.Nullable;
import org.quorate.base.StatusCode;

/** Creates the exceptions of the one-shot mode, so that a tool gets its own checked exception with corosync's status. */
public interface ClientExceptionFactory<E extends Exception> {
    /** Returns the class of the exceptions, which must be a checked one. */
    Class<E> type();

    /**
     * Creates an exception.
     *
     * @param status {@link StatusCode#LIBRARY} if no daemon is running, {@link StatusCode#ACCESS} if it denies access
     *     to this user, {@link StatusCode#SECURITY} if it runs as another user, {@link StatusCode#TIMEOUT} if it does
     *     not answer, and otherwise the status that the daemon returned
     */
    E create(StatusCode status, String message, @Nullable Throwable cause);
}
