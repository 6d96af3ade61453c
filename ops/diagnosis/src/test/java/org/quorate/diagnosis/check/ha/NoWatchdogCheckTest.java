package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.FakeClusterFacts.NOW;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.PVHP3;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.STATE;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.assertSilent;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.healthy;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.leased;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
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

    @Test
    void aFenceDeviceIsEnoughWhileLeasesAreUsed() {
        FakeClusterFacts cluster =
                leased().set(3, "/ha/watchdog_problem", "no device").all(PVHP3 + "guard/fence_device", true);
        assertSilent(cluster);
        cluster.all(PVHP3 + "guard/obstacle", "mixed").all(PVHP3 + "guard/can_run_services", false);
        assertThat(cluster.first(new NoWatchdogCheck(), Severity.FAILURE).node())
                .isEqualTo(3);
        assertSilent(cluster.all(STATE + "configured_ms", NOW - 20_000));
    }
}
