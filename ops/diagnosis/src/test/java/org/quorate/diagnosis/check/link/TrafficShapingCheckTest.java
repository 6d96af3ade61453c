package org.quorate.diagnosis.check.link;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class TrafficShapingCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void aQueueUnderASlowLink() {
        Finding finding = fakeClusterFacts
                .echoes(1, 1, "median_us", 9000)
                .set(1, "/adapters/1/shaper", "tbf")
                .first(new TrafficShapingCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("traffic shaping on eth1");
        assertThat(finding.command()).isEqualTo("tc qdisc del dev eth1 root");
    }
}
