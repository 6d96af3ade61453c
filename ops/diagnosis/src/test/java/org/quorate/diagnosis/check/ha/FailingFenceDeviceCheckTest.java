package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.PVHP3;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.leased;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.finding.Severity;

class FailingFenceDeviceCheckTest {
    @Test
    void theCommandTestsTheDevice() {
        assertThat(leased().all(PVHP3 + "fence_device_fails", true)
                        .first(new FailingFenceDeviceCheck(), Severity.FAILURE)
                        .command())
                .endsWith("fence-test pvhp3");
    }
}
