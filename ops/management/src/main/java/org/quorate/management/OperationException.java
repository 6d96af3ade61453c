package org.quorate.management;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Signals that an operation was refused or has failed. The operator sees only the message, so it must say what went
 * wrong and what to do.
 */
public final class OperationException extends IOException {
    private static final long serialVersionUID = 1L;

    /** The category of the error, which determines its HTTP status. */
    public enum Kind {
        PARAMETER(400),
        NOT_LOGGED_IN(401),
        FORBIDDEN(403),
        /** Another node is joining. The same request can be retried later. */
        BUSY(409),
        NO_CLUSTER(424),
        FAILED(500),
        /** The peer does not implement the request. */
        UNKNOWN_REQUEST(501);

        private final int httpStatus;

        Kind(int httpStatus) {
            this.httpStatus = httpStatus;
        }

        public int httpStatus() {
            return httpStatus;
        }

        public static Kind of(int httpStatus) {
            return Stream.of(values())
                    .filter(kind -> kind.httpStatus == httpStatus)
                    .findFirst()
                    .orElse(FAILED);
        }
    }

    /** Identifies the errors for which a caller has its own advice. A code is not sent to other nodes. */
    public enum Code {
        OTHER,
        HA_SERVICES,
        HA_SERVICE_IN_ERROR,
        HA_RULE_EXCEEDS_NODES,
        NODE_EXISTS,
        NODE_UNKNOWN,
        NODE_ID_UNUSABLE,
        LINK_ADDRESSES_UNUSABLE
    }

    private final Kind kind;
    private final Code code;
    private final SortedMap<String, String> errors;

    /**
     * Creates an error with details.
     *
     * @param errors the details, keyed by parameter name or by "error0", "warning0" and so on (spec 70 §5)
     */
    public OperationException(Kind kind, String message, Map<String, String> errors) {
        this(kind, Code.OTHER, message, errors);
    }

    public OperationException(Code code, String message) {
        this(Kind.FAILED, code, message, Map.of());
    }

    public OperationException(Kind kind, Code code, String message, Map<String, String> errors) {
        super(message);
        this.code = code;
        this.kind = kind;
        this.errors = new TreeMap<>(errors);
    }

    public OperationException(Kind kind, String message) {
        this(kind, message, Map.of());
    }

    public OperationException(String message) {
        this(Kind.FAILED, message);
    }

    /** Converts any exception into one whose message is suitable for an operator. */
    public static OperationException of(Exception failure) {
        return switch (failure) {
            case OperationException exception -> exception;
            case NoSuchFileException missing ->
                new OperationException(missing.getFile() + ": No such file or directory");
            case AccessDeniedException denied ->
                new OperationException(denied.getFile() + ": Permission denied"
                        + (String.valueOf(denied.getFile()).startsWith("/etc/pve/") ? " - no quorum?" : ""));
            case FileAlreadyExistsException there -> new OperationException(there.getFile() + ": File exists");
            case DirectoryNotEmptyException full -> new OperationException(full.getFile() + ": Directory not empty");
            case NotDirectoryException file -> new OperationException(file.getFile() + ": Not a directory");
            case ClosedByInterruptException _ -> new OperationException("interrupted");
            case IOException other ->
                new OperationException(Objects.requireNonNullElse(other.getMessage(), other.toString()));
            case UncheckedIOException wrapped -> of(Objects.requireNonNull(wrapped.getCause()));
            default -> new OperationException("internal error, please report it: " + failure);
        };
    }

    public Code code() {
        return code;
    }

    public Kind kind() {
        return kind;
    }

    public SortedMap<String, String> errors() {
        return Collections.unmodifiableSortedMap(errors);
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }

    /** Returns the message, followed by one line for each detail. */
    public String text() {
        StringBuilder text = new StringBuilder(getMessage());
        errors.forEach(
                (name, detail) -> text.append('\n').append(name).append(": ").append(detail));
        return text.toString();
    }
}
