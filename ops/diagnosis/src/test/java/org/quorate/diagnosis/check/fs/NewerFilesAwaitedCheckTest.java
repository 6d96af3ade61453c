package org.quorate.diagnosis.check.fs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.check.FakeMounts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class NewerFilesAwaitedCheckTest {
    @Test
    void theAwaitedNodeIsNamedOnceAndTheOverrideIsNoCommand() {
        FakeClusterFacts cluster = FakeMounts.cluster();
        for (int node : List.of(1, 2)) {
            cluster.set(node, "/tree/replication/stalled_ms", 20_000)
                    .set(node, "/tree/replication/awaited", List.of(3))
                    .set(node, "/tree/replication/newer_files_on", List.of(3));
        }

        Finding finding = cluster.first(new NewerFilesAwaitedCheck(), Severity.FAILURE);

        assertThat(finding.advice()).containsSubsequence("Start pve-cluster", "pvhp3", "Only if", "accept-stale");
        assertThat(finding.command()).isEmpty();
        assertThat(cluster.report().findings()).hasSize(1);
    }
}
