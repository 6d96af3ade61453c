package org.quorate.daemon.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.base.log.Level;
import org.quorate.base.log.LogEvent;
import org.quorate.base.log.Subsystem;

class HistoryFileTest {
    private static LogEvent line(Level level, String text) {
        return new LogEvent(0, Subsystem.KNET, level, text, List.of());
    }

    @Test
    void aRepeatedWarningIsKeptOnceAMinuteAndEachLinkEventAlways(@TempDir Path state) throws IOException {
        HistoryFile history = new HistoryFile(state);
        for (long second = 0; second < 90; second += 45) {
            history.offer(
                    1000 * second,
                    line(Level.WARNING, "rx: Unable to decrypt packet from 10.0.0.2:5405 (size " + second + ")!"));
            history.offer(1000 * second, line(Level.INFO, "link: host: 2 link: 0 is down"));
            history.offer(1000 * second, line(Level.INFO, "host: host: 2 (passive) best link: 0 (pri: 1)"));
        }
        history.offer(61_000, line(Level.WARNING, "rx: Unable to decrypt packet from 10.0.0.2:5405 (size 80)!"));
        assertThat(Files.readAllLines(state.resolve("history")))
                .containsExactly(
                        "0 warning rx: Unable to decrypt packet from 10.0.0.2:5405 (size 0)!",
                        "0 info link: host: 2 link: 0 is down",
                        "45000 info link: host: 2 link: 0 is down",
                        "61000 warning rx: Unable to decrypt packet from 10.0.0.2:5405 (size 80)!");
    }

    @Test
    void aFullFileTakesThePlaceOfTheOlderOne(@TempDir Path state) throws IOException {
        Files.writeString(state.resolve("history.1"), "oldest");
        Files.write(state.resolve("history"), new byte[HistoryFile.MAX_BYTES]);
        new HistoryFile(state).offer(5, line(Level.ERROR, "two\nlines"));
        assertThat(state.resolve("history.1")).hasSize(HistoryFile.MAX_BYTES);
        assertThat(Files.readString(state.resolve("history")).strip()).isEqualTo("5 error two lines");
    }

    @Test
    void halfALineOfACrashStaysOnItsOwn(@TempDir Path state) throws IOException {
        Files.writeString(state.resolve("history"), "1 err");
        new HistoryFile(state).offer(5, line(Level.ERROR, "next"));
        assertThat(Files.readAllLines(state.resolve("history"))).containsExactly("1 err", "5 error next");
    }
}
