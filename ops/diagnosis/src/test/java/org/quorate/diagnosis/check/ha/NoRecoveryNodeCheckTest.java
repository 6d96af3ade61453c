package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.SERVICE;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.healthy;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class NoRecoveryNodeCheckTest {
    @Test
    void aServiceThatStaysInRecovery() {
        assertThat(healthy()
                        .all(SERVICE + "state", "recovery")
                        .first(new NoRecoveryNodeCheck(), Severity.FAILURE)
                        .command())
                .isEqualTo("quorate ha-manager explain systemd:web.service");
    }

    @Test
    void aServiceThatWaitsForItsDataGetsNoCommandToRunUnread() {
        Finding finding = FakeHaCluster.with(FakeHaCluster.service(FakeHaCluster.WEB, false))
                .all(SERVICE + "state", "recovery")
                .all(SERVICE + "details/hold", "on pvhp1, it would lack the data")
                .first(new NoRecoveryNodeCheck(), Severity.FAILURE);
        assertThat(finding.evidence()).containsExactly("systemd:web.service: on pvhp1, it would lack the data");
        assertThat(finding.advice()).contains("accept-stale systemd:web.service");
        assertThat(finding.command()).isEmpty();
    }
}
