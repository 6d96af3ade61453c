package org.quorate.diagnosis.check.dev;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.fact.QuorumDevice;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class DeviceCertificateTest {
    private final Ward ward = new Ward(3);

    @Test
    void tenDaysLeft() {
        Finding finding = ward.set(1, "/device", new QuorumDevice("witness", 5403, "", Ward.NOW + 10 * 86_400_000L))
                .first(new DeviceCertificate(), Severity.WARNING);
        assertThat(finding.headline()).contains("expires in 10 days");
        assertThat(finding.command()).isEqualTo("pvecm qdevice remove && pvecm qdevice setup witness");
    }
}
