package org.quorate.diagnosis.check.conf;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class ConfigMismatchCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void anOldVersionThatHasEndedTheEngine() {
        Finding finding = fakeClusterFacts
                .noEngine(3)
                .file(3, "totem.config_version", "1")
                .first(new ConfigMismatchCheck(), Severity.FAILURE);
        assertThat(finding.headline()).contains("a different config_version");
        assertThat(finding.command()).isEqualTo(FakeClusterFacts.confOf1To3(FakeClusterFacts.RESTART));
    }
}
