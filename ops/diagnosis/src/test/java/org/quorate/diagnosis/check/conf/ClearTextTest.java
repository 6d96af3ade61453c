package org.quorate.diagnosis.check.conf;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class ClearTextTest {
    private final Ward ward = new Ward(3);

    @Test
    void noHash() {
        Finding finding = ward.confAll("totem.crypto_hash", "none").first(new ClearText(), Severity.WARNING);
        assertThat(finding.headline()).contains("neither encrypted");
        assertThat(finding.command()).isEmpty();
    }
}
