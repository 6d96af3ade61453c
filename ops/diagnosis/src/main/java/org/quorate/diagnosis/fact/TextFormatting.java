package org.quorate.diagnosis.fact;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Formats numbers, times and untrusted text for messages and shell commands. */
public final class TextFormatting {
    private static final Pattern HARMLESS = Pattern.compile("[\\w@%+=:,./-]+");
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    private TextFormatting() {}

    /** Replaces the characters that could move a terminal's cursor, end a line or reverse the text direction. */
    public static String printable(String text) {
        return UNPRINTABLE.matcher(text).replaceAll("?");
    }

    /** Quotes the text as a single shell word. */
    public static String quoted(String text) {
        return HARMLESS.matcher(text).matches() ? text : '\'' + text.replace("'", "'\\''") + '\'';
    }

    /**
     * Formats a duration, for example as {@code 800 ms}, {@code 12 s}, {@code 3 min}, {@code 5 h} or {@code 4 days}.
     */
    public static String duration(long millis) {
        long seconds = (millis + 500) / 1000;
        if (millis < 2000) {
            return Math.max(0, millis) + " ms";
        }
        if (seconds < 120) {
            return seconds + " s";
        }
        if (seconds < 7200) {
            return seconds / 60 + " min";
        }
        return seconds < 48 * 3600 ? seconds / 3600 + " h" : seconds / 86_400 + " days";
    }

    /** Formats microseconds, for example as {@code 0.3 ms}. */
    public static String micros(long micros) {
        return String.format(Locale.ROOT, micros < 10_000 ? "%.1f ms" : "%.0f ms", micros / 1000.0);
    }

    /** Formats a point in time, for example as {@code 14:02:11, 3 min ago}. The weekday is added if it is not today. */
    public static String moment(long atMs, long nowMs, ZoneId zone) {
        ZonedDateTime at = Instant.ofEpochMilli(atMs).atZone(zone);
        boolean today = at.toLocalDate().equals(LocalDate.ofInstant(Instant.ofEpochMilli(nowMs), zone));
        return DateTimeFormatter.ofPattern(today ? "HH:mm:ss" : "EEEE HH:mm:ss", Locale.US)
                        .format(at) + ", " + duration(nowMs - atMs) + " ago";
    }

    /** Formats a list, for example as {@code a, b and c}. */
    public static String all(Collection<?> things) {
        List<String> texts = things.stream().map(String::valueOf).toList();
        return texts.size() < 2
                ? String.join("", texts)
                : String.join(", ", texts.subList(0, texts.size() - 1)) + " and " + texts.getLast();
    }

    /** Formats a number with its noun, for example as {@code 1 vote} or {@code 2 votes}. */
    public static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
