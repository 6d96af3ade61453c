package org.quorate.diagnosis.check.time;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class ShortTokenTest {
    private final Ward ward = new Ward(3);

    @Test
    void aSecondForThreeNodes() {
        Finding finding = ward.confAll("totem.token", "1000").first(new ShortToken(), Severity.WARNING);
        assertThat(finding.headline()).contains("1000 ms is too short");
    }

    @Test
    void theDefaultIsTooShortAcrossAnOcean() {
        assertThat(ward.echoes(3, 0, "median_us", 500_000).report().findings())
                .extracting(Finding::code)
                .containsExactly("QR-LINK-007", "QR-TIME-001");
    }
}
