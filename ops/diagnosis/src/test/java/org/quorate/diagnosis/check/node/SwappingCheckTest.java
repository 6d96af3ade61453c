package org.quorate.diagnosis.check.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class SwappingCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void halfOfItInSwap() {
        Finding finding = fakeClusterFacts
                .set(1, "/programs/0/swapped_kib", 100_000)
                .first(new SwappingCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("corosync on pvhp1 (node 1) is swapped out");
    }
}
