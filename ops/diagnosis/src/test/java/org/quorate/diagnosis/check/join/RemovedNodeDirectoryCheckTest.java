package org.quorate.diagnosis.check.join;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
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

    @ParameterizedTest
    @ValueSource(strings = {"old\npvhp2", "old\u202e", "old\uFFFD"})
    void aNameThatCannotBePrintedGetsNoCommand(String name) {
        Finding finding = fakeClusterFacts
                .set(1, "/tree/guests", Map.of(name, 0))
                .first(new RemovedNodeDirectoryCheck(), Severity.WARNING);
        assertThat(finding.command()).isEmpty();
        assertThat(finding.advice()).contains("unprintable");
    }
}
