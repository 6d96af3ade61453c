package org.quorate.ha;

/** Reports that a file, a lock, the watchdog or a service could not be used. The message is meant for the log or the operator. */
public final class HaException extends RuntimeException {
    public HaException(String message) {
        super(message);
    }

    public HaException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Throws an exception with this message unless the condition holds. */
    public static void require(boolean condition, String message) {
        if (!condition) {
            throw new HaException(message);
        }
    }
}
