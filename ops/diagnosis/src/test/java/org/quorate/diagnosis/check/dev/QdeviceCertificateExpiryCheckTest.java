package org.quorate.diagnosis.check.dev;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.fact.QdeviceFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class QdeviceCertificateExpiryCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void tenDaysLeft() {
        Finding finding = fakeClusterFacts
                .confAll("quorum.device.net.host", "local-name")
                .set(1, "/device", new QdeviceFacts("witness", 5403, "", FakeClusterFacts.NOW + 10 * 86_400_000L))
                .first(new QdeviceCertificateExpiryCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("expires in 10 days");
        assertThat(finding.command()).isEqualTo("pvecm qdevice remove && pvecm qdevice setup local-name");
    }
}
