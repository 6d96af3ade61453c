package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Severity;

class StatusRebuildCheckTest {
    @Test
    void theAwaitedNodeIsNamed() {
        FakeClusterFacts cluster = FakeHaCluster.leased().all(FakeHaCluster.PVHP3 + "awaited_for_rebuild", true);
        assertThat(cluster.first(new StatusRebuildCheck(), Severity.WARNING).headline())
                .endsWith("waits for pvhp3 (node 3)");
    }
}
