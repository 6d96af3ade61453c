package org.quorate.config.file;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recovers from syntax errors by guessing the lines that the author of a broken file meant. The resulting lines are all
 * valid, and their braces match.
 */
final class ConfSyntaxRecovery {
    private static final String BYTE_ORDER_MARK = ConfByteStrings.of("\uFEFF");
    private static final Pattern WITHOUT_COLON = Pattern.compile("([\\w.-]+)(?:\\s*=\\s*|\\s+)(.+)");
    private static final Pattern PIECE = Pattern.compile("[\\w.-]+\\s*\\{|[\\w.-]+:\\s*[^\\s{};,]*|}");
    private static final Set<String> OUTERMOST =
            Set.of("totem", "nodelist", "quorum", "logging", "system", "resources", "uidgid", "nozzle", "quorate");

    private final String file;
    private final List<ConfSyntaxProblem> flaws;
    private final List<ConfLine> lines = new ArrayList<>();

    /** The word that stood alone on the previous line. It may be a section name whose brace is on the next line. */
    private String loneWord = "";

    private ConfSyntaxRecovery(String file, List<ConfSyntaxProblem> flaws) {
        this.file = file;
        this.flaws = flaws;
    }

    /**
     * Returns the repaired lines.
     *
     * @param flaws receives an entry for each line that had to be guessed
     */
    static List<ConfLine> of(String file, byte[] content, List<ConfSyntaxProblem> flaws) {
        ConfSyntaxRecovery guess = new ConfSyntaxRecovery(file, flaws);
        String text = ConfByteStrings.of(content, 0, content.length);
        if (text.chars().filter(c -> c == 0).count() > text.length() / 10) {
            guess.flaw(1, "The file is not plain text; it may be UTF-16", "Save it as UTF-8 without a byte order mark");
            return List.of();
        }
        if (text.startsWith(BYTE_ORDER_MARK)) {
            guess.flaw(1, "The file begins with a byte order mark", "Save it as UTF-8 without one");
            text = text.substring(BYTE_ORDER_MARK.length());
        }
        if (text.contains("\r") && !text.contains("\n")) {
            guess.flaw(1, "Lines end with only a carriage return", "Save the file with Unix newlines");
            text = text.replace('\r', '\n');
        }
        int number = 0;
        for (String raw : text.split("(?<=\n)", -1)) {
            guess.take(++number, raw);
        }
        return guess.balanced();
    }

    private void take(int number, String raw) {
        ConfLine line = ConfLine.read(number, raw.substring(0, Math.min(raw.length(), ConfLine.MAX_BYTES)));
        String before = loneWord;
        loneWord = "";
        if (line.kind() != ConfLine.Kind.BROKEN) {
            lines.add(line);
            return;
        }
        String text = raw.replaceFirst("\\s#.*", "").strip();
        if (text.equals("{") && !before.isEmpty()) {
            flaws.removeLast();
            flaw(number, line.name(), "Put the brace after the name, on the same line: " + before + " {");
            lines.add(ConfLine.read(number, before + " {"));
        } else {
            flaw(number, line.name(), guess(number, raw, text));
        }
    }

    /**
     * Guesses one line and returns the suggested fix. The text never repeats a value, because that may be the cluster's
     * key.
     */
    private String guess(int number, String raw, String text) {
        if (raw.indexOf('\0') >= 0) {
            return "Remove the NUL byte from this line";
        }
        if (raw.length() >= ConfLine.MAX_BYTES) {
            return "Keep a line below " + ConfLine.MAX_BYTES + " bytes";
        }
        if (text.matches("(//|;|/\\*|\\*).*")) {
            return "Begin a comment with #";
        }
        if (text.matches("[\\w.-]+:\\s*[^\\s{].*\\{.*")) {
            return "Remove the brace: a value cannot contain one";
        }
        if (text.contains("{") || text.contains("}")) {
            if (text.startsWith("{")) {
                lines.add(ConfLine.read(number, "unnamed {"));
            }
            PIECE.matcher(text.replaceFirst(":\\s*\\{", " {"))
                    .results()
                    .forEach(piece -> lines.add(ConfLine.read(number, piece.group())));
            return "Put each 'NAME {', each key, each '}' and each comment on a separate line";
        }
        Matcher pair = WITHOUT_COLON.matcher(text);
        if (pair.matches()) {
            lines.add(ConfLine.read(number, pair.group(1) + ':' + pair.group(2)));
            return "Write a colon between key and value, as in '" + pair.group(1) + ": VALUE', or # before a comment";
        }
        loneWord = text.matches("[\\w.-]{1,32}") ? text : "";
        if (OUTERMOST.contains(text) || text.equals("node") || text.equals("interface")) {
            lines.add(new ConfLine(number, raw, ConfLine.Kind.NOTHING, text, ""));
        }
        return "Write 'KEY: VALUE', 'NAME {' or '}', or # before a comment";
    }

    /**
     * Balances the braces. If closing braces are missing, a section ends where another begins that cannot be nested in
     * it.
     */
    private List<ConfLine> balanced() {
        long missing = count(ConfLine.Kind.OPEN) - count(ConfLine.Kind.CLOSE);
        List<ConfLine> balanced = new ArrayList<>();
        Deque<ConfLine> open = new ArrayDeque<>();
        for (ConfLine read : lines) {
            ConfLine line = read;
            if (missing < 0
                    && line.kind() == ConfLine.Kind.NOTHING
                    && !line.name().isEmpty()) {
                line = ConfLine.read(line.number(), line.name() + " {");
                missing++;
            }
            if (line.kind() == ConfLine.Kind.OPEN) {
                for (; missing > 0 && !open.isEmpty() && !fitsInto(open.element(), line); missing--) {
                    balanced.add(close(open.pop(), line.number(), "before line " + line.number()));
                }
                open.push(line);
            } else if (line.kind() == ConfLine.Kind.CLOSE && open.poll() == null) {
                flaw(
                        line.number(),
                        "Unexpected closing brace",
                        "Remove it, or one further up that ends its section too early");
                missing++;
                continue;
            }
            balanced.add(line);
        }
        while (!open.isEmpty()) {
            balanced.add(close(open.pop(), lines.getLast().number(), "where the section ends"));
        }
        return balanced;
    }

    private static boolean fitsInto(ConfLine outer, ConfLine inner) {
        boolean isOfResources = inner.name().equals("system") && outer.name().equals("resources");
        return isOfResources
                || !(OUTERMOST.contains(inner.name()) || inner.name().equals(outer.name()));
    }

    private ConfLine close(ConfLine section, int at, String where) {
        flaw(
                section.number(),
                "Missing closing brace of '" + ConfByteStrings.display(section.name()) + "'",
                "Write a line with } " + where);
        return ConfLine.read(at, "}");
    }

    private long count(ConfLine.Kind kind) {
        return lines.stream().filter(line -> line.kind() == kind).count();
    }

    private void flaw(int line, String reason, String remedy) {
        flaws.add(new ConfSyntaxProblem(file, line, "", reason, remedy));
    }
}
