package org.quorate.cli.selection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.quorate.cli.command.CommandFailure;
import org.quorate.diagnosis.probe.Patience;
import picocli.CommandLine;

class PatienceOptionTest {
    private static PatienceOption parse(String seconds) {
        return CommandLine.populateCommand(new PatienceOption(), "--timeout", seconds);
    }

    @Test
    void progressIsShownEverySixSeconds() throws CommandFailure {
        AtomicLong nanos = new AtomicLong();
        List<String> lines = new ArrayList<>();
        Patience patience = parse("30").begin(nanos::get, lines::add);
        for (int second = 1; second <= 13; second++) {
            nanos.addAndGet(1_000_000_000);
            patience.progress().accept("pve2");
        }
        assertThat(lines).hasSize(2).last().asString().startsWith("quorate: waiting for pve2; 12 s of at most 30 s");
    }

    @Test
    void aTimeoutOutOfRangeIsRefused() {
        for (String seconds : List.of("4", "601")) {
            assertThatThrownBy(parse(seconds)::begin).hasMessage("--timeout must be 5 to 600 seconds, not " + seconds);
        }
    }
}
