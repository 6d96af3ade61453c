package org.quorate.diagnosis.check.conf;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class OtherCipherTest {
    private final Ward ward = new Ward(3);

    @Test
    void clearTextBesideEncrypted() {
        Finding finding = ward.out(3).conf(3, "totem.crypto_cipher", "none").first(new OtherCipher(), Severity.FAILURE);
        assertThat(finding.headline()).contains("a different cipher");
        assertThat(finding.command()).isEqualTo(Ward.confOf1To3(Ward.RESTART));
    }
}
