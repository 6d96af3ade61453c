package org.quorate.diagnosis.check.dev;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class DeviceStoppedTest {
    private final Ward ward = new Ward(3);

    @Test
    void configuredAndNotRegistered() {
        Finding finding = ward.confAll("quorum.device.model", "net").first(new DeviceStopped(), Severity.WARNING);
        assertThat(finding.headline()).contains("corosync-qdevice is not running on pvhp1 (node 1)");
        assertThat(finding.command()).isEqualTo("systemctl restart corosync-qdevice");
    }
}
