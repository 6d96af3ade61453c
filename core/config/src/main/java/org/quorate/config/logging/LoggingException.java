package org.quorate.config.logging;

import org.quorate.config.error.ConfigurationError;

/** A logging section that cannot be used; exit status 7. */
public final class LoggingException extends Exception {
    private static final long serialVersionUID = 1L;

    private final ConfigurationError error;

    LoggingException(ConfigurationError error) {
        super(error.text(), null, false, false);
        this.error = error;
    }

    /** The text without {@code parse error in config: } and the full stop. */
    public String reason() {
        return error.text();
    }

    /** The error with its code. */
    public ConfigurationError error() {
        return error;
    }
}
