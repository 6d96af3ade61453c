package org.quorate.diagnosis.check.conf;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class UntestedProxmoxCheckTest {
    @ParameterizedTest
    @ValueSource(strings = {"9.2.0", "9.10.1", "10.0.0~1"})
    void aNewerRelease(String version) {
        Finding finding = new FakeClusterFacts(3)
                .set(2, "/pve_cluster", version)
                .first(new UntestedProxmoxCheck(), Severity.WARNING);
        assertThat(finding.headline()).startsWith("pve-cluster " + version + " on pvhp2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "8.4.1", "9.1.99"})
    void aKnownReleaseOrNone(String version) {
        assertThat(new FakeClusterFacts(3).all("/pve_cluster", version).report().findings())
                .isEmpty();
    }
}
