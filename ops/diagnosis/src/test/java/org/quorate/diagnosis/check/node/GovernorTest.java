package org.quorate.diagnosis.check.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class GovernorTest {
    private final Ward ward = new Ward(3);

    @Test
    void powersaveOfAcpi() {
        Finding finding = ward.set(1, "/machine/governor", "powersave").first(new Governor(), Severity.WARNING);
        assertThat(finding.headline()).contains("lowest frequency");
    }

    @Test
    void thatOfIntelsDriverIsNotSlow() {
        assertThat(ward.set(1, "/machine/governor", "powersave")
                        .set(1, "/machine/driver", "intel_pstate")
                        .report()
                        .findings())
                .isEmpty();
    }
}
