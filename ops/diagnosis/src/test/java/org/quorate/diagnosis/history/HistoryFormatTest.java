package org.quorate.diagnosis.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.fact.LoggedEvent;
import org.quorate.diagnosis.fact.LoggedEvent.Kind;
import org.quorate.diagnosis.probe.FactsJson;

class HistoryFormatTest {
    /**
     * Commit e3458d7 wrote {@code history}: the first two starts in a real ring of three, and the rest in its simulation. It then read
     * the file and printed {@code events.jsonl}, in the form in which its nodes exchange events.
     */
    private static final Path OLD = Path.of("src/test/resources/org/quorate/diagnosis/history/e3458d7");

    private static List<LoggedEvent> events(String history) {
        return LogEventExtractor.ofCoded(LogFileParser.history(history));
    }

    @Test
    void aFileWithoutCodesGivesTheEventsThatItsOwnReleaseRead() throws IOException {
        String history = Files.readString(OLD.resolve("history"));
        List<LoggedEvent> events = events(history);

        assertThat(LogFileParser.history(history))
                .hasSameSizeAs(history.lines().filter(line -> !line.isEmpty()).toList());
        assertThat(events).extracting(LoggedEvent::kind).containsAll(EnumSet.range(Kind.STARTED, Kind.PROBLEM));
        assertThat(events)
                .extracting(LoggedEvent::cause)
                .contains("start", "join", "leave", "gone", "silent", "token-timeout", "failure");
        assertThat(events)
                .isEqualTo(FactsJson.MAPPER
                        .readerFor(LoggedEvent.class)
                        .readValues(OLD.resolve("events.jsonl").toFile())
                        .readAll());
    }

    @Test
    void linesWithAndWithoutCodesMayAlternate() {
        assertThat(events("""
                        1 notice A processor failed, forming new configuration: node 3 is gone: its machine refuses packets.
                        2 @ring-formed subject=1.9 left=3
                        2 notice lorem
                        3 @node-evicted node=2
                        3 notice ipsum
                        4 notice A new membership (1.d) was formed. Members left: 2
                        """))
                .extracting(LoggedEvent::atMs, LoggedEvent::text, LoggedEvent::left, LoggedEvent::cause)
                .containsExactly(tuple(2L, "1.9", List.of(3L), "gone"), tuple(4L, "1.d", List.of(2L), "silent"));
    }

    @Test
    void theTextOfALineWithACodeIsNeverParsed() {
        assertThat(events("""
                        1 @message
                        1 notice link: host: 2 link: 0 is down
                        2 @message
                        2 warning Watchdog has failed
                        3 @port-refused amount=1 subject=10.0.0.2
                        3 warning lorem
                        4 @of-a-later-release
                        4 error Corosync Cluster Engine exiting normally
                        5 @token-times amount=12
                        5 notice ipsum
                        """))
                .extracting(LoggedEvent::atMs, LoggedEvent::kind, LoggedEvent::amount)
                .containsExactly(
                        tuple(2L, Kind.PROBLEM, 0L), tuple(4L, Kind.PROBLEM, 0L), tuple(5L, Kind.TOKEN_TIMES, 12L));
    }

    @Test
    void aCodeWhoseTextWasLostInACrashAppliesToNoOtherLine() {
        assertThat(events("""
                        1 @quorate
                        2 notice Corosync Cluster Engine 3.1.7 starting up
                        3 @not-quorate

                        3 warning lorem
                        4 @link-do
                        """)).extracting(LoggedEvent::kind).containsExactly(Kind.STARTED, Kind.PROBLEM);
    }
}
