package org.quorate.diagnosis.check.link;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class ShapedTest {
    private final Ward ward = new Ward(3);

    @Test
    void aQueueUnderASlowLink() {
        Finding finding = ward.echoes(1, 1, "median_us", 9000)
                .set(1, "/adapters/1/shaper", "tbf")
                .first(new Shaped(), Severity.WARNING);
        assertThat(finding.headline()).contains("traffic shaping on eth1");
        assertThat(finding.command()).isEqualTo("tc qdisc del dev eth1 root");
    }
}
