package org.quorate.diagnosis.check.link;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class JitteryTest {
    private final Ward ward = new Ward(3);

    @Test
    void aWideSpread() {
        Finding finding = ward.echoes(3, 0, "spread_us", 20_000).first(new Jittery(), Severity.WARNING);
        assertThat(finding.headline()).contains("has high jitter");
    }
}
