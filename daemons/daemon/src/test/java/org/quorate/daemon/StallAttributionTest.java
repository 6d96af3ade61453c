package org.quorate.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.base.log.LogEvent;
import org.quorate.base.log.LogSubsystem;

final class StallAttributionTest {
    private static final long SECOND = 1_000_000_000;

    private long faults;
    private long waitedNanos;
    private final StallAttribution stalls = new StallAttribution(() -> faults, () -> waitedNanos);

    private String fiveSecondsUntil(long second) {
        return stallUntil(second).text();
    }

    private LogEvent stallUntil(long second) {
        EventData data = EventData.of(EventCode.STALLED).withAmount(5000);
        return stalls.explain(
                new LogEvent(second * SECOND, LogSubsystem.MAIN, Level.WARNING, "token", List.of(), data));
    }

    @Test
    void aMajorFaultIsMentionedButDoesNotBlameTheDisk() {
        faults++;
        LogEvent line = stallUntil(5);
        assertThat(line.text()).startsWith("token").contains("1 major page fault");
        assertThat(line.data()).isEqualTo(EventData.of(EventCode.STALLED).withAmount(5000));
        assertThat(fiveSecondsUntil(10)).isEqualTo("token");
    }

    @Test
    void aWaitForTheRingIdExplainsAStallIfItIsMostOfIt() {
        waitedNanos += SECOND / 10;
        assertThat(fiveSecondsUntil(5)).isEqualTo("token");
        waitedNanos += 4 * SECOND;
        stalls.afterInputs(10 * SECOND);
        assertThat(fiveSecondsUntil(10)).contains("5000 ms", "disk for 4000 ms").doesNotContain("token");
    }
}
