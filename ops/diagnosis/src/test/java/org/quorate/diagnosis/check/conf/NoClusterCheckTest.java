package org.quorate.diagnosis.check.conf;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class NoClusterCheckTest {
    @Test
    void aMachineOnItsOwn() {
        Finding finding = new FakeClusterFacts(1)
                .noEngine(1)
                .set(1, "/conf", null)
                .set(1, "/tree", null)
                .first(new NoClusterCheck(), Severity.NOTE);
        assertThat(finding.headline()).contains("not part of a cluster");
        assertThat(finding.command()).isEqualTo("quorate up");
    }
}
