package org.quorate.config.file;

import java.nio.charset.StandardCharsets;
import org.quorate.config.error.ConfigurationError;
import org.quorate.config.error.ErrorCode;

/**
 * Thrown if a configuration file cannot be parsed into the map. The message is the exact text of corosync's parser
 * (spec 50 §3.2).
 */
public final class ConfSyntaxException extends Exception {
    private static final long serialVersionUID = 1L;

    /** The size of the buffer into which corosync formats the message, in bytes, including the NUL. */
    private static final int MESSAGE_BUFFER = 384;

    private final int line;
    private final ConfigurationError error;

    private ConfSyntaxException(ConfigurationError error, int line) {
        super(error.text(), null, false, false);
        this.line = line;
        this.error = error;
    }

    static ConfSyntaxException at(ErrorCode code, String file, int line, String reason) {
        String text = "parser error: " + file + ':' + line + ": " + reason;
        boolean fits = text.getBytes(StandardCharsets.UTF_8).length < MESSAGE_BUFFER;
        return new ConfSyntaxException(
                new ConfigurationError(code, "", reason, fits ? text : "Can't format parser error message"), line);
    }

    static ConfSyntaxException unreadable(String file, String reason) {
        return new ConfSyntaxException(
                new ConfigurationError(
                        ErrorCode.FILE_UNREADABLE,
                        "",
                        "Can't read the file: " + reason,
                        "Can't read file " + file + ": " + reason),
                0);
    }

    /** Returns the text of the error. */
    public String text() {
        return error.text();
    }

    /** Returns the error with its code. Its summary does not name the file and the line. */
    public ConfigurationError error() {
        return error;
    }

    /** Returns the line number, starting at 1, or 0 if the file could not be read. */
    public int line() {
        return line;
    }
}
