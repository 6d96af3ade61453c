package org.quorate.diagnosis.check.svc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class PmxcfsStoppedCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void aMountWithoutItsProcess() {
        Finding finding = fakeClusterFacts
                .set(1, "/tree/state", "STALE")
                .set(1, "/units/0/state", "inactive")
                .first(new PmxcfsStoppedCheck(), Severity.FAILURE);
        assertThat(finding.headline()).contains("pmxcfs is not running on pvhp1 (node 1)");
        assertThat(finding.command()).isEqualTo("systemctl start pve-cluster");
    }
}
