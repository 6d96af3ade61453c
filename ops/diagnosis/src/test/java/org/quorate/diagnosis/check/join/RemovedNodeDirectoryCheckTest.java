package org.quorate.diagnosis.check.join;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class RemovedNodeDirectoryCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void itsGuestsAreNotRemoved() {
        Finding finding =
                fakeClusterFacts.set(1, "/tree/guests/old", 2).first(new RemovedNodeDirectoryCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("old is not a cluster member");
        assertThat(finding.command()).isEqualTo("find /etc/pve/nodes/old -name '*.conf'");
    }
}
