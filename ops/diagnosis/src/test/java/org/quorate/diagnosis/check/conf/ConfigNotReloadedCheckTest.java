package org.quorate.diagnosis.check.conf;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class ConfigNotReloadedCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void aReloadWillDo() {
        Finding finding = fakeClusterFacts
                .file(1, "totem.join", "60")
                .file(2, "totem.join", "60")
                .file(3, "totem.join", "60")
                .first(new ConfigNotReloadedCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("differs from its corosync.conf");
        assertThat(finding.command()).isEqualTo("quorate cfgtool -R");
    }
}
