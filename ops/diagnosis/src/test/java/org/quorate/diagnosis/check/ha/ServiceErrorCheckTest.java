package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.SERVICE;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.healthy;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class ServiceErrorCheckTest {
    @Test
    void theServiceIsNamedAndQuoted() {
        Finding finding = healthy()
                .all(SERVICE + "state", "error")
                .all(SERVICE + "id", "systemd:a;b")
                .first(new ServiceErrorCheck(), Severity.FAILURE);
        assertThat(finding.headline()).isEqualTo("HA has given up on systemd:a;b");
        assertThat(finding.command()).isEqualTo("quorate ha-manager explain 'systemd:a;b'");
    }
}
