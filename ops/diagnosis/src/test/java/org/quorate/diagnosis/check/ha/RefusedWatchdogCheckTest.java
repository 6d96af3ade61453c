package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.assertSilent;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.healthy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.fact.HaDeviceFacts;
import org.quorate.diagnosis.finding.Severity;

class RefusedWatchdogCheckTest {
    @Test
    void onlyAFallbackIsReported() {
        assertSilent(healthy()
                .set(2, "/ha/devices", new HaDeviceFacts("/dev/watchdog (softdog)", List.of(), List.of(), List.of())));
        assertThat(healthy()
                        .set(
                                2,
                                "/ha/devices",
                                new HaDeviceFacts(
                                        "/dev/watchdog1 (softdog)", List.of("it never fires"), List.of(), List.of()))
                        .first(new RefusedWatchdogCheck(), Severity.NOTE)
                        .evidence())
                .containsExactly("it never fires");
    }
}
