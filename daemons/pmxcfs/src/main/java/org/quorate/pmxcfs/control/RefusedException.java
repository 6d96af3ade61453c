package org.quorate.pmxcfs.control;

/** Thrown if the file system rejects a request. */
public final class RefusedException extends Exception {
    private static final long serialVersionUID = 1L;

    private final int errno;

    public RefusedException(int errno, String message) {
        super(message);
        this.errno = errno;
    }

    /** Returns the Linux error number. */
    public int errno() {
        return errno;
    }
}
