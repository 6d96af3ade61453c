package org.quorate.pmxcfs.files;

/** Thrown if the file system is shutting down or its owner thread has failed. */
public final class ServiceStoppedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ServiceStoppedException(String message) {
        super(message);
    }
}
