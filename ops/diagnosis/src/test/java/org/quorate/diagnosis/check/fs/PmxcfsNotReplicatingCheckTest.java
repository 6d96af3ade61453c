package org.quorate.diagnosis.check.fs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class PmxcfsNotReplicatingCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void localMode() {
        Finding finding = fakeClusterFacts
                .set(1, "/ring/groups/pve_dcdb_v1", List.of(2, 3))
                .set(1, "/units/0/state", "inactive")
                .first(new PmxcfsNotReplicatingCheck(), Severity.FAILURE);
        assertThat(finding.headline()).contains("is not replicating");
        assertThat(finding.command())
                .isEqualTo("kill 101 && tail --pid 101 -f /dev/null && systemctl restart pve-cluster");
        assertThat(finding.advice()).contains("replace the changes made there in local mode", "quorate fs conflicts");
    }

    @Test
    void noRestartIsPrintedIfANodeRunsProxmoxsPmxcfs() {
        Finding finding = fakeClusterFacts
                .set(1, "/ring/groups/pve_dcdb_v1", List.of(2, 3))
                .set(3, "/programs/1/is_quorate", false)
                .first(new PmxcfsNotReplicatingCheck(), Severity.FAILURE);
        assertThat(finding.command()).isEmpty();
        assertThat(finding.advice()).contains("a restart can replace the cluster's files");
    }

    @Test
    void noRestartIsPrintedIfANodeRunsAnEarlierRelease() {
        Finding finding = fakeClusterFacts
                .set(1, "/ring/groups/pve_dcdb_v1", List.of(2, 3))
                .set(2, "/tree/kept_trees", null)
                .first(new PmxcfsNotReplicatingCheck(), Severity.FAILURE);
        assertThat(finding.command()).isEmpty();
    }
}
