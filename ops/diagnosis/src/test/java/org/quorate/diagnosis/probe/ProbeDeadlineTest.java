package org.quorate.diagnosis.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.fact.UnknownReason;

class ProbeDeadlineTest {
    private long nowMs;
    private double slowdown = 1;
    private final ProbeClock clock = new ProbeClock(() -> nowMs * 1_000_000, () -> slowdown);
    private final ProbeDeadline deadline = ProbeDeadline.of(clock, Duration.ofSeconds(4), Duration.ofSeconds(60));

    private long endMs(ProbeDeadline awaited) {
        while (!awaited.isOver()) {
            nowMs += 100;
        }
        return nowMs;
    }

    @Test
    void onAnIdleMachineItEndsWithItsBudget() {
        assertThat(endMs(deadline)).isEqualTo(4000);
        assertThat(deadline.exceeded()).hasMessage(UnknownReason.TIMED_OUT.text());
    }

    @Test
    void itIsStretchedOnlyWhileTheLoadLasts() {
        slowdown = 10;
        assertThat(endMs(deadline.less(2000))).isBetween(19_000L, 20_000L);
        slowdown = 1;
        assertThat(endMs(deadline)).isBetween(21_000L, 22_000L);
        assertThat(deadline.exceeded()).hasMessage(UnknownReason.TIMED_OUT.text());
    }

    @Test
    void theLimitEndsTheWaitWithoutSayingThatAnythingHangs() {
        slowdown = 50;
        assertThat(endMs(deadline)).isEqualTo(60_000);
        assertThat(deadline.exceeded()).hasMessage(UnknownReason.STARVED.text());
    }

    @Test
    void aGraceAfterTheLimitIsStretched() {
        slowdown = 20;
        assertThat(endMs(deadline)).isEqualTo(60_000);
        assertThat(endMs(deadline.withGrace(1000))).isEqualTo(80_000);
    }

    @Test
    void progressExtendsOnlyItsOwnQueryAndNeverTheLimit() {
        ProbeDeadline query = deadline.copy();
        query.less(100).extend(Duration.ofSeconds(10));
        assertThat(endMs(deadline)).isEqualTo(4000);
        assertThat(endMs(query)).isEqualTo(10_100);
        query.extend(Duration.ofHours(1));
        assertThat(endMs(query)).isEqualTo(60_000);
    }

    @Test
    void theResultOfAProbeGrantsMoreTimeOnlyOnABusyMachine() {
        ProbeDeadline ofCaller = deadline.limitedTo(Duration.ofSeconds(30));
        deadline.extendIfSlowed(Duration.ofSeconds(10));
        assertThat(ofCaller.leftMs()).isEqualTo(4000);
        slowdown = 2;
        nowMs = 1000;
        deadline.extendIfSlowed(Duration.ofSeconds(10));
        assertThat(endMs(ofCaller)).isEqualTo(21_000);
    }

    @Test
    void neitherTheProbesThemselvesNorAHangingDiskSlowTheClock() {
        assertThat(Stream.of("0.40 0.30 0.20 25/300 9", "30.00 9.00 3.00 1/300 9", "", "30.00 9.00 3.00 32/300 9")
                        .map(text -> ProbeClock.slowdown(LoadAverage.parse(text), 2)))
                .containsExactly(1.0, 1.0, 1.0, 16.0);
    }

    @Test
    void aStarvedProgramMayFinish() throws IOException {
        ProbeDeadline stretched = ProbeDeadline.of(
                new ProbeClock(System::nanoTime, () -> 1000), Duration.ofMillis(50), Duration.ofMinutes(1));
        assertThat(ProbeSubprocess.output(stretched, "sh", "-c", "sleep 0.4; echo done"))
                .isEqualTo("done\n");
    }
}
