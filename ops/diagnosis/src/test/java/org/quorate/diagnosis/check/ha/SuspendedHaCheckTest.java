package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.PVHP3;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.SERVICE;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.WEB;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.event;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.service;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.with;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.fact.HaFacts;
import org.quorate.diagnosis.finding.Severity;

class SuspendedHaCheckTest {

    @Test
    void anIgnoredServiceIsAWarning() {
        assertThat(with(service(WEB, true))
                        .all(SERVICE + "requested", "ignored")
                        .first(new SuspendedHaCheck(), Severity.WARNING)
                        .command())
                .endsWith("--state started");
    }

    @Test
    void maintenanceBecomesAWarning() {
        FakeClusterFacts cluster = with(service(WEB, true))
                .all(SERVICE + "node", "pvhp1")
                .all(PVHP3 + "maintenance", true)
                .all(PVHP3 + "state", "maintenance");
        cluster.set(1, "/ha/events", List.of(event(HaFacts.Event.MAINTENANCE, 60_000, "", "")))
                .first(new SuspendedHaCheck(), Severity.NOTE);
        assertThat(cluster.set(1, "/ha/events/0/at_ms", 1)
                        .first(new SuspendedHaCheck(), Severity.WARNING)
                        .command())
                .endsWith("disable pvhp3");
    }
}
