package org.quorate.diagnosis.check.conf;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class OtherTransportTest {
    private final Ward ward = new Ward(3);

    @Test
    void udpuBesideKnet() {
        Finding finding = ward.out(3).conf(3, "totem.transport", "udpu").first(new OtherTransport(), Severity.FAILURE);
        assertThat(finding.headline()).contains("a different transport");
        assertThat(finding.command()).isEqualTo(Ward.confOf1To3(Ward.RESTART));
    }
}
