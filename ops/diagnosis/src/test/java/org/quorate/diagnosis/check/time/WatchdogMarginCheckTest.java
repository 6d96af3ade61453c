package org.quorate.diagnosis.check.time;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class WatchdogMarginCheckTest {
    @Test
    void thirtyNodesAtTheDefault() {
        Finding finding = new FakeClusterFacts(31).first(new WatchdogMarginCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("a failover takes 48 s");
    }
}
