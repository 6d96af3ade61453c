package org.quorate.diagnosis.check.conf;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class ClusterNameMismatchCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void anotherName() {
        Finding finding = fakeClusterFacts
                .file(3, "totem.cluster_name", "other")
                .first(new ClusterNameMismatchCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("a different cluster_name");
        assertThat(finding.command()).isEqualTo(FakeClusterFacts.confOf1To3(""));
    }
}
