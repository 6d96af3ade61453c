package org.quorate.system.files;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * One call through a mount. Times are in ns, and come from the one monotonic clock of {@link #now}.
 *
 * @param node the node whose mount the call went through
 * @param target the path in the mount
 * @param value see {@link Kind}
 * @param beginNanos the time before the call
 * @param endNanos the time after it returned
 */
record RecordedFileCall(
        Kind kind, int node, String target, String value, long beginNanos, long endNanos, Outcome outcome) {
    /** The clock starts at the time of day, so that a history can be compared with the logs of the nodes. */
    private static final long EPOCH_OFFSET_NANOS = System.currentTimeMillis() * 1_000_000 - System.nanoTime();

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss.SSSSSS", Locale.ROOT).withZone(ZoneId.systemDefault());
    private static final int SHOWN_CHARACTERS = 40;

    enum Kind {
        /** Creates an empty file that only this caller uses. The value is empty. */
        CREATE,
        /** Writes the value into such a file. */
        FILL,
        /** Gives such a file the new path that is the value. */
        RENAME,
        /** Deletes such a file. The value is empty. */
        DELETE,
        /** Writes a line, the value and a newline, at an offset that no other call uses. */
        WRITE,
        /** Appends a line, the value and a newline, to a log. */
        APPEND,
        /** Reads a whole log. The value is its content. */
        READ_LOG,
        /** Makes the value the content of a register, by a rename or by one write. */
        REPLACE,
        /** Reads a register. The value is its content. */
        READ_REGISTER,
        /** Makes the directory of a lock. The value identifies the holder. */
        LOCK,
        /** Removes the directory of a lock. The value is that of the call that took it. */
        UNLOCK;

        boolean isChange() {
            return this != READ_LOG && this != READ_REGISTER;
        }
    }

    enum Outcome {
        /** The call succeeded. */
        ACKNOWLEDGED,
        /** The call failed with EACCES or EBUSY, so it must have no effect. */
        DENIED,
        /** The lock exists already (EEXIST), so the call must have no effect. */
        TAKEN,
        /** A running file system answered ENOENT. Callers only use paths that their node has shown or acknowledged before. */
        MISSING,
        /** The call failed in any other way. It may take effect once, at any time after it began, or never. */
        UNKNOWN
    }

    static long now() {
        return System.nanoTime() + EPOCH_OFFSET_NANOS;
    }

    static String time(long nanos) {
        return TIME.format(Instant.ofEpochSecond(0, nanos));
    }

    /** Quotes the end of a content, on one line. */
    static String quote(String content) {
        String end = content.substring(Math.max(0, content.length() - SHOWN_CHARACTERS));
        return (end.length() < content.length() ? content.length() + " bytes ending in '" : "'")
                + end.replace("\n", "\\n").replace("\0", "\\0").strip() + "'";
    }

    Duration duration() {
        return Duration.ofNanos(endNanos - beginNanos);
    }

    boolean isAcknowledged() {
        return outcome == Outcome.ACKNOWLEDGED;
    }

    boolean mayTakeEffect() {
        return outcome == Outcome.ACKNOWLEDGED || outcome == Outcome.UNKNOWN;
    }

    /** Whether this call had returned when the other one began. */
    boolean precedes(RecordedFileCall other) {
        return endNanos < other.beginNanos;
    }

    @Override
    public String toString() {
        return "[%s to %s node %d %s %s %s %s]"
                .formatted(time(beginNanos), time(endNanos), node, kind, target, quote(value), outcome);
    }
}
