package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.healthy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.fact.HaFacts;
import org.quorate.diagnosis.finding.Severity;

class NoWatchdogCheckTest {
    @Test
    void itIsAFailureOnlyWhereServicesAreAssigned() {
        assertThat(healthy()
                        .set(2, "/ha/watchdog_problem", "no device")
                        .first(new NoWatchdogCheck(), Severity.WARNING)
                        .evidence())
                .containsExactly("no device");
        assertThat(healthy()
                        .set(3, "/ha/watchdog_problem", "no device")
                        .first(new NoWatchdogCheck(), Severity.FAILURE)
                        .command())
                .contains("root@10.77.0.3", "watchdog-mux");
    }

    @Test
    void withoutServicesNoWatchdogIsNeeded() {
        assertThat(healthy()
                        .all("/ha", new HaFacts(null, "no device", List.of()))
                        .report()
                        .findings())
                .isEmpty();
    }
}
