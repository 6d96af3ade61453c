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

    @Test
    void aCleanLeaveIsReportedWhileAnObserverHasRunEverSince() {
        leaveCleanly();
        fakeClusterFacts.log(1, 200_000, "Corosync Cluster Engine 3.1.7 starting up");
        assertThat(absence().headline()).contains("was shut down");
        fakeClusterFacts.log(2, 200_000, "Corosync Cluster Engine 3.1.7 starting up");
        assertThat(absence().headline()).doesNotContain("was shut down");
    }

    @Test
    void aLeaveBeforeTheLastJoinExplainsNothing() {
        leaveCleanly();
        fakeClusterFacts.log(1, 280_000, "A new membership (1.11) was formed. Members joined: 3");
        fakeClusterFacts.log(2, 280_000, "A new membership (1.11) was formed. Members joined: 3");
        assertThat(absence().headline()).doesNotContain("was shut down");
        assertThat(absence().evidence()).noneMatch(line -> line.contains("left cleanly"));
    }

    @Test
    void aFailureThatOnlyAnotherMemberSawReplacesAnEarlierLeave() {
        leaveCleanly();
        fakeClusterFacts.log(2, 280_000, "A new membership (2.11) was formed. Members joined: 3");
        fakeClusterFacts.log(2, 180_000, "A new membership (2.15) was formed. Members left: 3");
        fakeClusterFacts.log(2, 180_000, "Failed to receive the leave message. failed: 3");
        assertThat(absence().headline()).doesNotContain("was shut down");
        assertThat(absence().evidence().getFirst()).startsWith("it was evicted").endsWith("3 min ago");
    }

    private void leaveCleanly() {
        fakeClusterFacts.out(3).silent(3);
        fakeClusterFacts.log(1, 300_000, "A new membership (1.d) was formed. Members left: 3");
        fakeClusterFacts.log(2, 300_000, "A new membership (1.d) was formed. Members left: 3");
    }

    private Finding absence() {
        return fakeClusterFacts.first(new NodeNotMemberCheck(), Severity.FAILURE);
    }
}
