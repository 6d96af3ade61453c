package org.quorate.diagnosis.check.fs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class PmxcfsUnresponsiveCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void sshIsNotToWaitForRootsKeysThere() {
        Finding finding =
                fakeClusterFacts.set(2, "/tree/state", "SILENT").first(new PmxcfsUnresponsiveCheck(), Severity.FAILURE);
        assertThat(finding.command()).isEmpty();
        assertThat(finding.advice()).contains("at its console");
    }

    @Test
    void aMountThatDoesNotAnswer() {
        Finding finding =
                fakeClusterFacts.set(1, "/tree/state", "SILENT").first(new PmxcfsUnresponsiveCheck(), Severity.FAILURE);
        assertThat(finding.headline()).contains("is unresponsive");
        assertThat(finding.command()).isEqualTo("systemctl restart pve-cluster");
    }

    @Test
    void anEvictedProcessOnlyNeedsToRunAgain() {
        Finding finding = fakeClusterFacts
                .set(1, "/programs/1/stopped", true)
                .all("/ring/groups/pve_dcdb_v1", List.of(2, 3))
                .first(new PmxcfsUnresponsiveCheck(), Severity.FAILURE);

        assertThat(finding.headline()).contains("out of its group");
        assertThat(finding.command()).isEqualTo("kill -CONT 101");
    }
}
