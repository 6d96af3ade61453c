package org.quorate.diagnosis.check.link;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class PacketLossCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void theCommonEndIsBlamed() {
        Finding finding = fakeClusterFacts.echoes(3, 1, "answered", 40).first(new PacketLossCheck(), Severity.WARNING);
        assertThat(finding.headline())
                .contains("link 1 between pvhp3 (node 3) and pvhp1 (node 1), pvhp2 (node 2) loses");
        assertThat(finding.command()).isEqualTo("ssh root@10.77.0.3 'ip -s -s link show dev eth1'");
    }

    @Test
    void oneLostEchoIsNone() {
        assertThat(fakeClusterFacts.echoes(3, 1, "answered", 49).report().findings())
                .isEmpty();
    }
}
