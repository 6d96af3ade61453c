package org.quorate.diagnosis.history;

import java.time.LocalDateTime;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.LogLine;

/** The three forms in which an engine's past is found. Lines of another form, as one that a crash has cut, are left out. */
public final class LogFormats {
    private static final Pattern HISTORY = Pattern.compile("(\\d{1,18}) ([a-z]+) (.*)");
    private static final Pattern FILE = Pattern.compile(
            "([A-Z][a-z]{2} \\d\\d \\d\\d:\\d\\d:\\d\\d)(\\.\\d{3})? \\[\\d+] \\S+ \\S+ ([a-z]+) +\\[[A-Z ]{6}] (.*)");
    private static final Pattern JOURNAL = Pattern.compile("(\\d{1,12})\\.(\\d{3})\\d* \\S+ \\S+: +\\[[A-Z ]{6}] (.*)");
    private static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern("uuuu MMM dd HH:mm:ss", Locale.US);

    private LogFormats() {}

    /** Quorate's file {@code history}: ms since 1970, the level, the text. */
    public static List<LogLine> history(String text) {
        return matches(HISTORY, text)
                .map(line -> new LogLine(Long.parseLong(line.group(1)), line.group(2), line.group(3)))
                .toList();
    }

    /** A log file. Its lines have no year: each is of the last twelve months. */
    public static List<LogLine> file(String text, ZonedDateTime now) {
        return matches(FILE, text)
                .filter(line -> !line.group(3).equals("debug"))
                .flatMap(line -> moment(line.group(1), now).stream()
                        .map(at -> new LogLine(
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

    /** What {@code journalctl --output=short-unix} prints, which has no levels. */
    public static List<LogLine> journal(String text) {
        return matches(JOURNAL, text)
                .map(line -> new LogLine(Long.parseLong(line.group(1) + line.group(2)), "", line.group(3)))
                .toList();
    }

    private static Stream<Matcher> matches(Pattern form, String text) {
        return text.lines().map(form::matcher).filter(Matcher::matches);
    }
}
