package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.fact.PreflightFacts;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.preflight.Readiness;

class LocalDataCheckTest {
    @Test
    void dataOnTheServicesNodePutsEveryStandbyAtRisk() {
        FakeClusterFacts cluster = FakePreflight.ready()
                .set(
                        3,
                        FakePreflight.INSPECTION + "usage",
                        new PreflightFacts.Usage(
                                List.of("/var/lib/web"), List.of(), List.of(), List.of(), List.of(), false));
        assertThat(FakePreflight.forecast(cluster).readiness()).isEqualTo(Readiness.AT_RISK);
        assertThat(cluster.first(new LocalDataCheck(), Severity.WARNING).evidence())
                .hasSize(2)
                .contains("on pvhp1, it would lack the data that it keeps in /var/lib/web, on a local disk of pvhp3");
    }
}
