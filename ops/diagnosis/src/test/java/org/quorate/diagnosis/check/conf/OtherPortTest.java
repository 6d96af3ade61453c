package org.quorate.diagnosis.check.conf;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class OtherPortTest {
    private final Ward ward = new Ward(3);

    @Test
    void itExplainsItsLink() {
        Finding finding =
                ward.down(3, 1).conf(3, "totem.interface.1.mcastport", "5500").first(new OtherPort(), Severity.WARNING);
        assertThat(finding.headline()).contains("a different port");
        assertThat(finding.command()).isEqualTo(Ward.confOf1To3(Ward.RESTART));
    }
}
