package org.quorate.engine.recording;

/**
 * Thrown if a file is not a recording, is damaged or truncated, or has an unknown version. The message says which, and
 * where.
 */
public final class DamagedRecordingException extends Exception {
    private static final long serialVersionUID = 1L;

    DamagedRecordingException(String message) {
        super(message);
    }
}
