package org.quorate.diagnosis.check.link;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class LinkDownCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void withoutACauseAtItsEnds() {
        Finding finding = fakeClusterFacts.down(2, 1).first(new LinkDownCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("link 1 between pvhp2 (node 2) and");
    }
}
