package org.quorate.diagnosis.check.conf;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class UnencryptedTrafficCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void noHash() {
        Finding finding = fakeClusterFacts
                .confAll("totem.crypto_hash", "none")
                .first(new UnencryptedTrafficCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("neither encrypted");
        assertThat(finding.command()).isEmpty();
    }

    @Test
    void aNodeThatIsOutDoesNotSpeakForTheCluster() {
        assertThat(fakeClusterFacts
                        .conf(1, "totem.crypto_hash", "none")
                        .out(1)
                        .report()
                        .findings())
                .extracting(Finding::code)
                .contains("QR-CONF-005")
                .doesNotContain(new UnencryptedTrafficCheck().code());
    }
}
