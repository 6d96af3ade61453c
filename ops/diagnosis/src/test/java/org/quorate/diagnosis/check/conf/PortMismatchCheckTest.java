package org.quorate.diagnosis.check.conf;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class PortMismatchCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void itExplainsItsLink() {
        Finding finding = fakeClusterFacts
                .down(3, 1)
                .conf(3, "totem.interface.1.mcastport", "5500")
                .first(new PortMismatchCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("a different port");
        assertThat(finding.command()).isEqualTo(FakeClusterFacts.confOf1To3(FakeClusterFacts.RESTART));
    }
}
