package org.quorate.diagnosis.check.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class NodeNotMemberCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void nothingAnswers() {
        Finding finding = fakeClusterFacts
                .out(3)
                .silent(3)
                .echoes(3, 0, "answered", 0)
                .echoes(3, 1, "answered", 0)
                .first(new NodeNotMemberCheck(), Severity.FAILURE);
        assertThat(finding.headline()).contains("pvhp3 (node 3) is powered off or unreachable");
        assertThat(finding.command()).isEmpty();
    }

    @Test
    void itsMachineDoes() {
        Finding finding = fakeClusterFacts.out(3).silent(3).first(new NodeNotMemberCheck(), Severity.FAILURE);
        assertThat(finding.headline()).contains("is not in the cluster membership");
        assertThat(finding.command())
                .isEqualTo("ssh root@10.77.0.3 'quorate doctor --local || systemctl status corosync'");
    }
}
