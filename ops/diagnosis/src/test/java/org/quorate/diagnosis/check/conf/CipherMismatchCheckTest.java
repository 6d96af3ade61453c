package org.quorate.diagnosis.check.conf;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class CipherMismatchCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void clearTextBesideEncrypted() {
        Finding finding = fakeClusterFacts
                .out(3)
                .conf(3, "totem.crypto_cipher", "none")
                .first(new CipherMismatchCheck(), Severity.FAILURE);
        assertThat(finding.headline()).contains("a different cipher");
        assertThat(finding.command()).isEqualTo(FakeClusterFacts.confOf1To3(FakeClusterFacts.RESTART));
    }
}
