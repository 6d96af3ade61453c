package org.quorate.diagnosis.check.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class SplitBrainCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void ofTwoNodesTheOneWithoutTheDevicesVote() {
        FakeClusterFacts two = new FakeClusterFacts(2)
                .out(1)
                .set(1, "/ring/quorate", true)
                .set(1, "/ring/votes/expected", 1)
                .set(2, "/ring/votes/total", 2);
        assertThat(two.first(new SplitBrainCheck(), Severity.FAILURE).node()).isEqualTo(1);
    }

    @Test
    void theSmallerPartIsStopped() {
        Finding finding =
                fakeClusterFacts.out(1).set(1, "/ring/quorate", true).first(new SplitBrainCheck(), Severity.FAILURE);
        assertThat(finding.headline()).contains("split brain: pvhp1");
        assertThat(finding.command()).isEqualTo("systemctl stop corosync");
    }
}
