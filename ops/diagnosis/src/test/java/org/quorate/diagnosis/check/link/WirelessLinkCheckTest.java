package org.quorate.diagnosis.check.link;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class WirelessLinkCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void oneLinkIsEnough() {
        Finding finding =
                fakeClusterFacts.set(1, "/adapters/0/wireless", true).first(new WirelessLinkCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("is wireless");
        assertThat(finding.command()).isEqualTo("iw dev eth0 set power_save off");
    }
}
