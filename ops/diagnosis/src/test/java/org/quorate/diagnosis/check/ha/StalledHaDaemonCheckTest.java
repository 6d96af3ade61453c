package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.PVHP3;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.WEB;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.service;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.with;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.fact.HaLocalFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class StalledHaDaemonCheckTest {

    @Test
    void aPausedManagerExplainsItsSilence() {
        Finding finding = with(service(WEB, true))
                .all(PVHP3 + "lrm_ms", 1)
                .set(
                        3,
                        "/ha/local/impediments",
                        List.of(new HaLocalFacts.Impediment("quorate-ha", "paused", "quorate-ha")))
                .first(new StalledHaDaemonCheck(), Severity.FAILURE);
        assertThat(finding.command()).endsWith("'systemctl kill -s CONT quorate-ha'");
        assertThat(finding.symptoms()).extracting(Finding.Symptom::code).contains("QR-HA-002");
    }
}
