package org.quorate.daemon;

import java.io.IOException;

/** Thrown if the ring id file can be neither read nor created. */
final class RingIdFileException extends IOException {
    private static final long serialVersionUID = 1L;

    RingIdFileException(IOException cause) {
        super(cause.getMessage(), cause);
    }
}
