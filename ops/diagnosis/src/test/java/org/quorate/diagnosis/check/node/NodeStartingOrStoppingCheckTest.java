package org.quorate.diagnosis.check.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class NodeStartingOrStoppingCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void aNodeThatHasJustStartedIsNoFinding() {
        Finding finding = fakeClusterFacts
                .out(3)
                .set(3, "/programs/0/age_ms", 3000)
                .first(new NodeStartingOrStoppingCheck(), Severity.NOTE);
        assertThat(finding.headline()).contains("pvhp3 (node 3) is starting");
        assertThat(finding.command()).isEqualTo("quorate doctor");
    }

    @Test
    void norIsOneThatHasJustLeftInOrder() {
        Finding finding = fakeClusterFacts
                .out(3)
                .silent(3)
                .log(1, 2000, "A new membership (1.9) was formed. Members left: 3")
                .first(new NodeStartingOrStoppingCheck(), Severity.NOTE);
        assertThat(finding.headline()).contains("pvhp3 (node 3) is starting or stopping");
        assertThat(finding.command()).isEqualTo("quorate doctor");
    }
}
