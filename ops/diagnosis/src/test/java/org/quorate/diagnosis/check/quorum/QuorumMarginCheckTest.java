package org.quorate.diagnosis.check.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class QuorumMarginCheckTest {
    @Test
    void twoNodes() {
        Finding finding = new FakeClusterFacts(2).first(new QuorumMarginCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("loses quorum if one more node fails");
        assertThat(finding.command()).isEqualTo("pvecm help qdevice setup");
    }
}
