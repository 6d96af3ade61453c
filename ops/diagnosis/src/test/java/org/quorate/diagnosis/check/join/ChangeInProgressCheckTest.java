package org.quorate.diagnosis.check.join;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class ChangeInProgressCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void filesDifferWhileANewOneSpreads() {
        Finding finding = fakeClusterFacts
                .conf(1, "totem.config_version", "4")
                .set(1, "/tree/settings/values/totem.config_version", "4")
                .set(1, "/conf/changed_ms", FakeClusterFacts.NOW - 1000)
                .first(new ChangeInProgressCheck(), Severity.NOTE);
        assertThat(finding.headline()).contains("change is in progress");
        assertThat(finding.command()).isEqualTo("quorate doctor");
    }
}
