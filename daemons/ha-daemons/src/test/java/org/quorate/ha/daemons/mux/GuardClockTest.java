package org.quorate.ha.daemons.mux;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("NullAway.Init") // JUnit sets the directory.
class GuardClockTest {
    @TempDir
    Path directory;

    private long raw = 5_000;
    private long suspended = 90_000;

    private GuardClock startGuard() throws IOException {
        return new GuardClock(() -> raw, () -> suspended, new GuardFiles(directory));
    }

    @Test
    void theFirstGuardContinuesTheRawClockOfAnOlderRelease() throws IOException {
        assertThat(startGuard().millis()).isEqualTo(raw);
    }

    @Test
    void aSuspendCountsAlsoForTheNextGuard() throws IOException {
        GuardClock clock = startGuard();
        raw += 100;
        suspended += 60_000;
        assertThat(clock.millis()).isEqualTo(65_100);
        assertThat(startGuard().millis()).isEqualTo(65_100);
    }

    @Test
    void aSuspendAfterACleanStopDoesNotCount() throws IOException {
        assertThat(startGuard().millis()).isEqualTo(raw);
        new GuardFiles(directory).forgetClock();
        suspended += 60_000;
        assertThat(startGuard().millis()).isEqualTo(raw);
    }

    @Test
    void aDelayedReadingDoesNotTurnTheClockBack() throws IOException {
        GuardClock clock = startGuard();
        suspended += 60_000;
        long before = clock.millis();
        suspended -= 30;
        assertThat(clock.millis()).isEqualTo(before);
    }
}
