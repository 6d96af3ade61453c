package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.SERVICE;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.healthy;

import org.junit.jupiter.api.Test;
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
}
