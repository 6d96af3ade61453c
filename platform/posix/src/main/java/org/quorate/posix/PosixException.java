package org.quorate.posix;

import java.io.IOException;

/**
 * Thrown when a system call fails. The message has the form {@code "bind 10.0.0.1:5405: Cannot assign requested address
 * (99)"}.
 */
public final class PosixException extends IOException {
    private final int errno;

    /**
     * Creates an exception.
     *
     * @param what a human-readable description of the call and its target
     */
    public PosixException(String what, int errno) {
        super(what + ": " + Errno.text(errno) + " (" + errno + ")");
        this.errno = errno;
    }

    public int errno() {
        return errno;
    }

    /** Returns only the text of the error number, as corosync and its tools print it. */
    public String errnoText() {
        return Errno.text(errno);
    }
}
