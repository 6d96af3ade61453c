package org.quorate.diagnosis.check.link;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class HighJitterCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void aWideSpread() {
        Finding finding =
                fakeClusterFacts.echoes(3, 0, "spread_us", 20_000).first(new HighJitterCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("has high jitter");
    }
}
