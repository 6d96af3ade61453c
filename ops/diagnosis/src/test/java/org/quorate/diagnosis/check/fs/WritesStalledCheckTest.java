package org.quorate.diagnosis.check.fs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.check.FakeMounts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class WritesStalledCheckTest {
    @Test
    void theAwaitedNodeIsNamedOnce() {
        FakeClusterFacts cluster = FakeMounts.cluster()
                .all("/tree/replication/stalled_ms", 20_000)
                .all("/tree/replication/awaited", List.of(3));
        Finding finding = cluster.first(new WritesStalledCheck(), Severity.FAILURE);
        assertThat(finding.headline()).contains("by pmxcfs on pvhp3");
        assertThat(cluster.report().findings()).hasSize(1);
    }

    @Test
    void aBusyClusterIsHealthy() {
        assertThat(FakeMounts.cluster()
                        .all("/tree/replication/stalled_ms", 2000)
                        .report()
                        .findings())
                .isEmpty();
    }

    @Test
    void aNodeToWhichCorosyncDeliversNothingIsNotBlamed() {
        Finding finding = FakeMounts.cluster()
                .set(1, "/tree/replication/stalled_ms", 20_000)
                .set(1, "/tree/replication/awaited", List.of(3))
                .set(1, "/tree/replication/waits_for_corosync", true)
                .first(new WritesStalledCheck(), Severity.FAILURE);
        assertThat(finding.headline()).endsWith("stalled on pvhp1 (node 1)");
        assertThat(finding.command()).startsWith("journalctl");
    }
}
