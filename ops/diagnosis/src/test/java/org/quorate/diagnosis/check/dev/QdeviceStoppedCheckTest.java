package org.quorate.diagnosis.check.dev;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class QdeviceStoppedCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void configuredAndNotRegistered() {
        Finding finding = fakeClusterFacts
                .confAll("quorum.device.model", "net")
                .first(new QdeviceStoppedCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("corosync-qdevice is not running on pvhp1 (node 1)");
        assertThat(finding.command()).isEqualTo("systemctl restart corosync-qdevice");
    }
}
