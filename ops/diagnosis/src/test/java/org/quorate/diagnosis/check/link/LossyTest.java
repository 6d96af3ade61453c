package org.quorate.diagnosis.check.link;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class LossyTest {
    private final Ward ward = new Ward(3);

    @Test
    void theCommonEndIsBlamed() {
        Finding finding = ward.echoes(3, 1, "answered", 40).first(new Lossy(), Severity.WARNING);
        assertThat(finding.headline())
                .contains("link 1 between pvhp3 (node 3) and pvhp1 (node 1), pvhp2 (node 2) loses");
        assertThat(finding.command()).isEqualTo("ssh root@10.77.0.3 'ip -s -s link show dev eth1'");
    }

    @Test
    void oneLostEchoIsNone() {
        assertThat(ward.echoes(3, 1, "answered", 49).report().findings()).isEmpty();
    }
}
