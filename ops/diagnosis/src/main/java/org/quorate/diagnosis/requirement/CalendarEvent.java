package org.quorate.diagnosis.requirement;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.BitSet;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A schedule in the format of Proxmox VE's manual: {@code [WEEKDAYS] [[YEARS-]MONTHS-DAYS] [[HOURS:]MINUTES[:SECONDS]] [UTC]}. Unlike
 * in systemd's format, a time without a colon gives minutes. Seconds are ignored.
 */
final class CalendarEvent {
    /** A leap day recurs within this time. */
    private static final int HORIZON_YEARS = 8;

    private static final Map<String, String> KEYWORDS = Map.of(
            "minutely", "*:*",
            "hourly", "*:0",
            "daily", "0:0",
            "weekly", "mon",
            "monthly", "*-1",
            "quarterly", "1,4,7,10-1",
            "semiannually", "1,7-1",
            "semi-annually", "1,7-1",
            "yearly", "1-1",
            "annually", "1-1");

    private static final Pattern EVENT = Pattern.compile(
            "(?:(?!utc)(?<weekdays>[a-z,.]+) )?(?:(?:(?<years>F)-)?(?<months>F)-(?<days>F) )?(?:(?:(?<hours>F):)?(?<minutes>F)(?::(?<seconds>F))? )?(?<utc>utc )?"
                    .replace("F", "[\\d*,./]++"));
    private static final Pattern VALUES =
            Pattern.compile("(?:\\*|(\\d{1,4})(?:\\.\\.(\\d{1,4}))?)(?:/(?!0+$)(\\d{1,4}))?");

    private final BitSet weekdays = new BitSet();
    private final BitSet years;
    private final BitSet months;
    private final BitSet days;
    private final BitSet hours;
    private final BitSet minutes;
    private final boolean isUtc;

    private CalendarEvent(Matcher event) {
        for (String range :
                Objects.requireNonNullElse(event.group("weekdays"), "mon..sun").split(",", -1)) {
            String[] ends = range.split("\\.\\.", 2);
            DayOfWeek last = weekday(ends[ends.length - 1]);
            for (DayOfWeek day = weekday(ends[0]); day != last; day = day.plus(1)) {
                weekdays.set(day.getValue());
            }
            weekdays.set(last.getValue());
        }
        years = values(event, "years", "*", 1, 9999);
        months = values(event, "months", "*", 1, 12);
        days = values(event, "days", "*", 1, 31);
        hours = values(event, "hours", event.group("minutes") == null ? "0" : "*", 0, 23);
        minutes = values(event, "minutes", "0", 0, 59);
        BitSet _ = values(event, "seconds", "0", 0, 59);
        isUtc = event.group("utc") != null;
    }

    /** Returns nothing for a text that is not understood. */
    static Optional<CalendarEvent> parse(String text) {
        String[] words = text.strip().toLowerCase(Locale.ROOT).split("\\s+", -1);
        words[0] = KEYWORDS.getOrDefault(words[0], words[0]);
        Matcher event = EVENT.matcher(String.join(" ", words) + ' ');
        try {
            return event.matches() && !words[0].equals("utc")
                    ? Optional.of(new CalendarEvent(event))
                    : Optional.empty();
        } catch (IllegalArgumentException invalidField) {
            return Optional.empty();
        }
    }

    private static DayOfWeek weekday(String name) {
        for (DayOfWeek day : DayOfWeek.values()) {
            if (name.equalsIgnoreCase(day.name())
                    || name.equalsIgnoreCase(day.name().substring(0, 3))) {
                return day;
            }
        }
        throw new IllegalArgumentException(name);
    }

    private static BitSet values(Matcher event, String field, String absent, int min, int max) {
        BitSet values = new BitSet();
        for (String item :
                Objects.requireNonNullElse(event.group(field), absent).split(",", -1)) {
            Matcher parts = VALUES.matcher(item);
            if (!parts.matches()) {
                throw new IllegalArgumentException(item);
            }
            boolean repeats = parts.group(3) != null;
            // The manual does not say where */2 begins in a field without a zero, so that is out of range.
            int first = number(parts, 1, repeats ? 0 : min);
            int last = number(parts, 2, repeats || parts.group(1) == null ? max : first);
            if (first < min || first > last || last > max) {
                throw new IllegalArgumentException(item);
            }
            int step = number(parts, 3, 1);
            for (int value = first; value <= last; value += step) {
                values.set(value);
            }
        }
        return values;
    }

    private static int number(Matcher parts, int group, int absent) {
        return parts.group(group) == null ? absent : Integer.parseInt(parts.group(group));
    }

    /** Returns the first time after this one, whose zone is the local one, or nothing if the schedule has run out. */
    Optional<ZonedDateTime> next(ZonedDateTime after) {
        ZoneId zone = isUtc ? ZoneOffset.UTC : after.getZone();
        LocalDateTime start = after.withZoneSameInstant(zone).toLocalDateTime();
        return start.toLocalDate()
                .datesUntil(start.toLocalDate().plusYears(HORIZON_YEARS).plusDays(1))
                .filter(this::includes)
                .flatMap(date -> hours.stream()
                        .boxed()
                        .flatMap(hour -> minutes.stream().mapToObj(minute -> date.atTime(hour, minute))))
                // No run is expected in the hour that daylight saving time skips, and only one in the hour that it
                // repeats.
                .filter(time -> time.isAfter(start)
                        && !zone.getRules().getValidOffsets(time).isEmpty())
                .findFirst()
                .map(time -> time.atZone(zone).withLaterOffsetAtOverlap());
    }

    private boolean includes(LocalDate date) {
        return years.get(date.getYear())
                && months.get(date.getMonthValue())
                && days.get(date.getDayOfMonth())
                && weekdays.get(date.getDayOfWeek().getValue());
    }
}
