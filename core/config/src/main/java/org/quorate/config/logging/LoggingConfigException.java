package org.quorate.config.logging;

import org.quorate.config.error.ConfigurationError;

/** Thrown if the logging section is invalid. The daemon then exits with status 7. */
public final class LoggingConfigException extends Exception {
    private static final long serialVersionUID = 1L;

    private final ConfigurationError error;

    LoggingConfigException(ConfigurationError error) {
        super(error.text(), null, false, false);
        this.error = error;
    }

    /** Returns the error text without the prefix {@code parse error in config: } and the final period. */
    public String reason() {
        return error.text();
    }

    /** Returns the error with its code. */
    public ConfigurationError error() {
        return error;
    }
}
