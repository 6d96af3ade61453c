package org.quorate.diagnosis.check.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class TwoNodeRiskCheckTest {
    @Test
    void withTheFileSystem() {
        Finding finding = new FakeClusterFacts(2)
                .confAll("quorum.two_node", "1")
                .all("/ring/votes/quorum", 1)
                .first(new TwoNodeRiskCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("both nodes keep quorum");
    }
}
