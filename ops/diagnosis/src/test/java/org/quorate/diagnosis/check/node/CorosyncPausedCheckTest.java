package org.quorate.diagnosis.check.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class CorosyncPausedCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void aStoppedProcessGetsItsSignal() {
        Finding finding = fakeClusterFacts
                .out(2)
                .late(2)
                .set(2, "/programs/0/stopped", true)
                .first(new CorosyncPausedCheck(), Severity.FAILURE);
        assertThat(finding.headline()).contains("corosync on pvhp2 (node 2) is paused");
        assertThat(finding.command()).isEqualTo("ssh root@10.77.0.2 'kill -CONT 200'");
    }
}
