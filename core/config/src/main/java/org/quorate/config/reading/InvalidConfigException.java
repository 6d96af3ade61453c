package org.quorate.config.reading;

import org.quorate.config.error.ConfigurationError;
import org.quorate.config.error.ErrorCode;

/** Carries the first error that makes a configuration unusable. It is never thrown out of this package. */
final class InvalidConfigException extends Exception {
    private static final long serialVersionUID = 1L;

    private final ConfigurationError error;

    InvalidConfigException(ConfigurationError error) {
        super(error.text(), null, false, false);
        this.error = error;
    }

    InvalidConfigException(ErrorCode code, String summary) {
        this(ConfigurationError.of(code, summary));
    }

    InvalidConfigException(ErrorCode code, String subject, String summary) {
        this(ConfigurationError.of(code, subject, summary));
    }

    ConfigurationError error() {
        return error;
    }
}
