package org.quorate.config.error;

import java.io.Serializable;

/**
 * The reason why a configuration is rejected.
 *
 * @param subject the value that the error is about, as documented for each {@link ErrorCode}; empty if the code names
 *     none
 * @param summary the part of the text that says what is wrong, without context and advice
 * @param text the complete line for the log, which equals corosync's wherever corosync has the same error
 */
public record ConfigurationError(ErrorCode code, String subject, String summary, String text) implements Serializable {
    /** Creates an error without a subject, whose text is its summary. */
    public static ConfigurationError of(ErrorCode code, String summary) {
        return of(code, "", summary);
    }

    /** Creates an error whose text is its summary. */
    public static ConfigurationError of(ErrorCode code, String subject, String summary) {
        return new ConfigurationError(code, subject, summary, summary);
    }

    /** Returns the same error with context in front of its text. */
    public ConfigurationError withPrefix(String prefix) {
        return new ConfigurationError(code, subject, summary, prefix + text);
    }

    /** Returns the same error with details or advice after its text. */
    public ConfigurationError withSuffix(String suffix) {
        return new ConfigurationError(code, subject, summary, text + suffix);
    }
}
