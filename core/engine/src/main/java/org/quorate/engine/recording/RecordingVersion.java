package org.quorate.engine.recording;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The two numbers in the first line of a recording, {@code quorate recording LAYOUT}. The layout is written as
 * {@code FORMAT.BEHAVIOR}, such as {@code 2.12}. Up to behavior 11 it is one hexadecimal digit instead: 2 to B are the
 * behavior in format 2, and 1 is behavior 2 in format 1.
 *
 * @param format how the file is encoded; a program that knows it can show the recording
 * @param behavior how the node reacts to its inputs; a program that has the same can also replay the recording
 */
record RecordingVersion(int format, int behavior) {
    /** The version that this program writes. The behavior must grow when the same inputs give other outputs. */
    static final RecordingVersion CURRENT = new RecordingVersion(2, 16);

    private static final RecordingVersion FIRST = new RecordingVersion(1, 2);
    private static final int ONE_DIGIT_FORMAT = 2;
    private static final int LAST_ONE_DIGIT_BEHAVIOR = 11;
    private static final String MAGIC = "quorate recording ";
    private static final int LONGEST_LINE = 40;

    /**
     * Reads the first line of a file. The blocks begin after {@link #firstLine}.
     *
     * @throws DamagedRecordingException if the file is not a recording, or has an unknown format
     */
    static RecordingVersion read(byte[] file) throws DamagedRecordingException {
        String start = new String(file, 0, Math.min(file.length, LONGEST_LINE), StandardCharsets.US_ASCII);
        if (start.isEmpty() || !(start.startsWith(MAGIC) || MAGIC.startsWith(start))) {
            throw new DamagedRecordingException("this is not a Quorate recording");
        }
        int end = start.indexOf('\n');
        if (end < 0 && file.length < LONGEST_LINE) {
            throw new DamagedRecordingException("the recording is truncated: it ends after " + file.length + " bytes");
        }
        String layout = end < 0 ? "" : start.substring(MAGIC.length(), end);
        if (!layout.matches("\\p{Graph}+")) {
            throw new DamagedRecordingException("the recording is damaged: its first line names no layout");
        }
        RecordingVersion version = parse(layout);
        if (version == null
                || version.format > CURRENT.format
                || !version.layout().equals(layout)) {
            throw new DamagedRecordingException("this is a recording of layout " + layout
                    + ", which this program cannot read: use the program that wrote it");
        }
        return version;
    }

    private static @Nullable RecordingVersion parse(String layout) {
        if (layout.matches("[1-9AB]")) {
            return layout.equals("1") ? FIRST : new RecordingVersion(ONE_DIGIT_FORMAT, Integer.parseInt(layout, 16));
        }
        Matcher numbers = Pattern.compile("([1-9]\\d{0,8})\\.(\\d{1,9})").matcher(layout);
        return numbers.matches()
                ? new RecordingVersion(Integer.parseInt(numbers.group(1)), Integer.parseInt(numbers.group(2)))
                : null;
    }

    /** Returns both numbers as the first line writes them. */
    String layout() {
        if (format == FIRST.format) {
            return "1";
        }
        return format == ONE_DIGIT_FORMAT && behavior <= LAST_ONE_DIGIT_BEHAVIOR
                ? Integer.toHexString(behavior).toUpperCase(Locale.ROOT)
                : format + "." + behavior;
    }

    byte[] firstLine() {
        return (MAGIC + layout() + "\n").getBytes(StandardCharsets.US_ASCII);
    }

    boolean hasCurrentBehavior() {
        return behavior == CURRENT.behavior;
    }

    /** Returns whether the first block begins with a byte that says whether payloads are included. If not, they are. */
    boolean hasPayloadFlag() {
        return format > FIRST.format;
    }

    /** Returns the version of a copy that this program writes. */
    RecordingVersion inCurrentFormat() {
        return new RecordingVersion(CURRENT.format, behavior);
    }
}
