package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.FakeClusterFacts.NOW;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.PVHP3;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.healthy;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.units;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class DeadLrmCheckTest {
    @Test
    void aMemberThatDoesNotReport() {
        Finding finding = healthy()
                .all(PVHP3 + "lrm_ms", NOW - 180_000)
                .set(3, "/units", units("inactive"))
                .first(new DeadLrmCheck(), Severity.FAILURE);
        assertThat(finding.node()).isEqualTo(3);
        assertThat(finding.command()).isEqualTo("ssh root@10.77.0.3 'systemctl start quorate-ha'");
    }

    @Test
    void anAbsentNodeIsReportedAsAbsent() {
        assertThat(healthy()
                        .all(PVHP3 + "lrm_ms", NOW - 180_000)
                        .out(3)
                        .silent(3)
                        .report()
                        .findings())
                .extracting(Finding::code)
                .isNotEmpty()
                .doesNotContain("QR-HA-002");
    }
}
