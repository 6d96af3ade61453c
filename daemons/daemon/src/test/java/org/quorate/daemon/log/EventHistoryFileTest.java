package org.quorate.daemon.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.base.log.LogEvent;
import org.quorate.base.log.LogSubsystem;

class EventHistoryFileTest {
    private static LogEvent line(Level level, String text) {
        return new LogEvent(0, LogSubsystem.KNET, level, text, List.of());
    }

    private static LogEvent line(Level level, EventData data, String text) {
        return new LogEvent(0, LogSubsystem.KNET, level, text, List.of(), data);
    }

    private static LogEvent dropped(String source, int count) {
        EventData data =
                EventData.of(EventCode.PACKETS_DROPPED).withSubject(source).withAmount(count);
        return line(Level.WARNING, data, count + " of " + source);
    }

    @Test
    void aRepeatedWarningIsKeptOnceAMinuteAndEachLinkEventAlways(@TempDir Path state) throws IOException {
        EventHistoryFile history = new EventHistoryFile(state);
        for (int second = 0; second < 90; second += 45) {
            long ms = 1000L * second;
            history.offer(ms, dropped("a", second + 1));
            history.offer(ms, line(Level.WARNING, "the same"));
            history.offer(
                    ms,
                    line(
                            Level.INFO,
                            EventData.of(EventCode.LINK_DOWN).withNode(2).withLink(0),
                            "down"));
            history.offer(ms, line(Level.INFO, "a detail"));
            history.offer(ms, line(Level.WARNING, EventData.of(EventCode.NO_ACTIVE_LINKS), "needless"));
        }
        history.offer(50_000, dropped("b", 1));
        history.offer(50_000, line(Level.WARNING, "another"));
        history.offer(61_000, dropped("a", 80));
        assertThat(Files.readString(state.resolve("history"))).isEqualTo("""
                0 @packets-dropped amount=1 subject=a
                0 warning 1 of a
                0 @message
                0 warning the same
                0 @link-down node=2 link=0
                0 info down
                45000 @link-down node=2 link=0
                45000 info down
                50000 @packets-dropped amount=1 subject=b
                50000 warning 1 of b
                50000 @message
                50000 warning another
                61000 @packets-dropped amount=80 subject=a
                61000 warning 80 of a
                """);
    }

    @Test
    void aFullFileTakesThePlaceOfTheOlderOne(@TempDir Path state) throws IOException {
        Files.writeString(state.resolve("history.1"), "oldest");
        Files.write(state.resolve("history"), new byte[EventHistoryFile.MAX_BYTES]);
        new EventHistoryFile(state).offer(5, line(Level.ERROR, "two\nlines"));
        assertThat(state.resolve("history.1")).hasSize(EventHistoryFile.MAX_BYTES);
        assertThat(Files.readString(state.resolve("history")).strip()).isEqualTo("5 @message\n5 error two lines");
    }

    @Test
    void halfALineOfACrashStaysOnItsOwn(@TempDir Path state) throws IOException {
        Files.writeString(state.resolve("history"), "1 err");
        new EventHistoryFile(state).offer(5, line(Level.ERROR, "next"));
        assertThat(Files.readAllLines(state.resolve("history"))).containsExactly("1 err", "5 @message", "5 error next");
    }
}
