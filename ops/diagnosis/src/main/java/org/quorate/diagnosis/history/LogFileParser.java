package org.quorate.diagnosis.history;

import java.time.LocalDateTime;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.base.log.EventData;
import org.quorate.diagnosis.fact.CollectedLogLine;

/**
 * Parses the three formats in which the daemon's log is stored. Lines in any other format, such as a line that a crash
 * has truncated, are skipped.
 */
public final class LogFileParser {
    private static final Pattern HISTORY = Pattern.compile("(\\d{1,18}) ([a-z]+) (.*)");
    private static final Pattern HISTORY_DATA = Pattern.compile("(\\d{1,18}) @(.*)");
    private static final Pattern FILE = Pattern.compile(
            "([A-Z][a-z]{2} \\d\\d \\d\\d:\\d\\d:\\d\\d)(\\.\\d{3})? \\[\\d+] \\S+ \\S+ ([a-z]+) +\\[[A-Z ]{6}] (.*)");
    private static final Pattern JOURNAL = Pattern.compile("(\\d{1,12})\\.(\\d{3})\\d* \\S+ \\S+: +\\[[A-Z ]{6}] (.*)");
    private static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern("uuuu MMM dd HH:mm:ss", Locale.US);

    private LogFileParser() {}

    /**
     * Reads Quorate's file {@code history}. A line with the level and the text follows a line with its code and values, and both begin
     * with the same ms since 1970. A text without such a line is from a release without codes, and is parsed. A code that is unknown or
     * damaged counts as {@link EventData#MESSAGE}.
     */
    public static List<CodedLogLine> history(String text) {
        List<CodedLogLine> lines = new ArrayList<>();
        String previous = "";
        for (String current : text.lines().toList()) {
            Matcher message = HISTORY.matcher(current);
            if (message.matches()) {
                CollectedLogLine line =
                        new CollectedLogLine(Long.parseLong(message.group(1)), message.group(2), message.group(3));
                Matcher data = HISTORY_DATA.matcher(previous);
                lines.add(
                        data.matches() && data.group(1).equals(message.group(1))
                                ? new CodedLogLine(
                                        line, EventData.decode(data.group(2)).orElse(EventData.MESSAGE))
                                : CodedLogLine.parse(line));
            }
            previous = current;
        }
        return lines;
    }

    /** Parses a corosync log file. Its lines have no year, so each is assumed to be from the last twelve months. */
    public static List<CollectedLogLine> file(String text, ZonedDateTime now) {
        return matches(FILE, text)
                .filter(line -> !line.group(3).equals("debug"))
                .flatMap(line -> moment(line.group(1), now).stream()
                        .map(at -> new CollectedLogLine(
                                at
                                        + (line.group(2) == null
                                                ? 0
                                                : Long.parseLong(line.group(2).substring(1))),
                                line.group(3),
                                line.group(4))))
                .toList();
    }

    private static Optional<Long> moment(String stamp, ZonedDateTime now) {
        try {
            ZonedDateTime at =
                    LocalDateTime.parse(now.getYear() + " " + stamp, STAMP).atZone(now.getZone());
            return Optional.of((at.isAfter(now.plusDays(1)) ? at.minusYears(1) : at)
                    .toInstant()
                    .toEpochMilli());
        } catch (DateTimeParseException noDate) {
            return Optional.empty();
        }
    }

    /** Parses the output of {@code journalctl --output=short-unix}, which has no log levels. */
    public static List<CollectedLogLine> journal(String text) {
        return matches(JOURNAL, text)
                .map(line -> new CollectedLogLine(Long.parseLong(line.group(1) + line.group(2)), "", line.group(3)))
                .toList();
    }

    private static Stream<Matcher> matches(Pattern form, String text) {
        return text.lines().map(form::matcher).filter(Matcher::matches);
    }
}
