package org.quorate.diagnosis.requirement;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CalendarEventTest {
    private static final ZoneId VIENNA = ZoneId.of("Europe/Vienna");

    private static Optional<String> next(String schedule, String after) {
        ZonedDateTime start = LocalDateTime.parse(after).atZone(VIENNA);
        return CalendarEvent.parse(schedule)
                .orElseThrow()
                .next(start)
                .map(time -> time.withZoneSameInstant(VIENNA).toLocalDateTime().toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            */15 | 2027-01-08T12:15
            5 | 2027-01-08T12:05
            0 | 2027-01-08T13:00
            */2:00 | 2027-01-08T14:00
            2,22:30 | 2027-01-08T22:30
            8:00/15 | 2027-01-09T08:00
            mon..fri | 2027-01-11T00:00
            sat..sun | 2027-01-09T00:00
            sun..tue 1:00 | 2027-01-10T01:00
            Monday,WED  03:00:30 | 2027-01-11T03:00
            mon..wed 30/10 | 2027-01-11T00:30
            mon..fri 7..11,22:*/15 | 2027-01-08T22:00
            fri 12..13:5/20 | 2027-01-08T12:05
            1..11/5:00 | 2027-01-09T01:00
            sat *-1..7 15:00 | 2027-02-06T15:00
            02-29 | 2028-02-29T00:00
            2027-10-21 | 2027-10-21T00:00
            12:00 UTC | 2027-01-08T13:00
            minutely | 2027-01-08T12:01
            hourly | 2027-01-08T13:00
            daily utc | 2027-01-09T01:00
            weekly | 2027-01-11T00:00
            monthly | 2027-02-01T00:00
            quarterly | 2027-04-01T00:00
            semi-annually | 2027-07-01T00:00
            yearly | 2028-01-01T00:00
            """)
    void theNextRunAfterNoonOnAFriday(String schedule, String expected) {
        assertThat(next(schedule, "2027-01-08T12:00:04")).contains(expected);
    }

    @Test
    void noRunIsExpectedInTheHourThatDaylightSavingTimeSkips() {
        assertThat(next("2:30", "2027-03-27T02:30:04")).contains("2027-03-29T02:30");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2015-10-21", "02-30"})
    void aScheduleCanRunOut(String schedule) {
        assertThat(next(schedule, "2027-01-08T12:00")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "utc",
                "often",
                "mon..",
                "mon,",
                "60",
                "24:00",
                "*/0",
                "5..1",
                "1,,2",
                "1:2:60",
                "1:2:3:4",
                "13-01",
                "*-*/2",
                "12:00 mon",
                "99999999999",
                "*/15 * * * *",
                "12:00 CET"
            })
    void anythingElseIsNotUnderstood(String schedule) {
        assertThat(CalendarEvent.parse(schedule)).isEmpty();
    }
}
