package org.quorate.config.file;

import java.util.ArrayList;
import java.util.List;

/**
 * One classified line of a configuration file (spec 50 §3.1).
 *
 * @param number the line number, starting at 1
 * @param raw the bytes of the line including its newline, one char per byte
 * @param name the name of the section or key; for {@link Kind#BROKEN}, the error text
 * @param value the value of a key
 */
record ConfLine(int number, String raw, Kind kind, String name, String value) {
    /** The maximum length of a line including its newline, in bytes. */
    static final int MAX_BYTES = 511;

    enum Kind {
        /** An empty line or a comment. */
        NOTHING,
        OPEN,
        KEY,
        CLOSE,
        /** A syntax error, which ends the parse. */
        BROKEN
    }

    /**
     * Splits a file into lines, stopping after the first {@link Kind#BROKEN} one. If no line is broken, the braces
     * match.
     */
    static List<ConfLine> split(byte[] content) {
        List<ConfLine> lines = new ArrayList<>();
        int depth = 0;
        int at = 0;
        while (at < content.length) {
            int end = endOfLine(content, at);
            ConfLine line = read(lines.size() + 1, ConfByteStrings.of(content, at, end));
            if (line.kind == Kind.CLOSE && depth == 0) {
                line = line.broken("Unexpected closing brace");
            }
            lines.add(line);
            switch (line.kind) {
                case OPEN -> depth++;
                case CLOSE -> depth--;
                case NOTHING, KEY -> {}
                case BROKEN -> {
                    return lines;
                }
            }
            at = end;
        }
        if (depth > 0) {
            lines.add(new ConfLine(lines.size(), "", Kind.BROKEN, "Missing closing brace", ""));
        }
        return lines;
    }

    private static int endOfLine(byte[] content, int from) {
        int limit = Math.min(content.length, from + MAX_BYTES);
        for (int i = from; i < limit; i++) {
            if (content[i] == '\n') {
                return i + 1;
            }
        }
        return limit;
    }

    /**
     * Classifies one line.
     *
     * @param raw the line including its newline, at most {@link #MAX_BYTES} bytes
     */
    static ConfLine read(int number, String raw) {
        boolean ended = raw.endsWith("\n");
        boolean endOfFile = !ended && raw.length() < MAX_BYTES;
        int nul = raw.indexOf('\0');
        // A NUL hides the newline from corosync, which then reports the line as too long.
        if (nul >= 0 ? !endOfFile : !ended && !endOfFile) {
            return new ConfLine(number, raw, Kind.BROKEN, "Line too long", "");
        }
        String text = nul >= 0 ? raw.substring(0, nul) : raw;
        if (text.endsWith("\n")) {
            text = text.substring(0, text.length() - 1);
        }
        if (text.endsWith("\r")) {
            text = text.substring(0, text.length() - 1);
        }
        return classify(number, raw, ConfByteStrings.stripTrailing(text));
    }

    private static ConfLine classify(int number, String raw, String text) {
        String content = ConfByteStrings.stripLeading(text);
        if (content.isEmpty() || content.startsWith("#")) {
            return new ConfLine(number, raw, Kind.NOTHING, "", "");
        }
        int brace = content.indexOf('{');
        if (brace >= 0) {
            String name = ConfByteStrings.stripName(content.substring(0, brace));
            ConfLine line = new ConfLine(number, raw, Kind.OPEN, name, "");
            if (name.isEmpty()) {
                return line.broken("Missing section name before opening bracket '{'");
            }
            boolean more = !ConfByteStrings.strip(content.substring(brace + 1)).isEmpty();
            return more ? line.broken("Extra characters after opening bracket '{'") : line;
        }
        int colon = content.indexOf(':');
        if (colon >= 0) {
            String key = ConfByteStrings.stripName(content.substring(0, colon));
            return new ConfLine(number, raw, Kind.KEY, key, ConfByteStrings.strip(content.substring(colon + 1)));
        }
        ConfLine line = new ConfLine(number, raw, Kind.CLOSE, "", "");
        if (content.indexOf('}') >= 0) {
            boolean more = !content.equals("}");
            return more ? line.broken("Extra characters before or after closing bracket '}'") : line;
        }
        return line.broken("Line is not opening or closing section or key value");
    }

    private ConfLine broken(String reason) {
        return new ConfLine(number, raw, Kind.BROKEN, reason, "");
    }
}
