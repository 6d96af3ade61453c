package org.quorate.diagnosis.check.svc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class CorosyncStoppedCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void theFileSystemIsStartedFirst() {
        Finding finding = fakeClusterFacts
                .noEngine(1)
                .set(1, "/units/0/state", "failed")
                .set(1, "/units/1/masked", true)
                .first(new CorosyncStoppedCheck(), Severity.FAILURE);
        assertThat(finding.headline()).contains("corosync is not running on pvhp1 (node 1)");
        assertThat(finding.command())
                .isEqualTo(
                        "systemctl unmask corosync && systemctl reset-failed pve-cluster && systemctl start pve-cluster && systemctl start corosync");
    }
}
