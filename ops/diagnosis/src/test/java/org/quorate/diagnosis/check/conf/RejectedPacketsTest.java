package org.quorate.diagnosis.check.conf;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class RejectedPacketsTest {
    private final Ward ward = new Ward(3);

    @Test
    void theLogTellsOfANodeThatCannotBeAsked() {
        Finding finding = ward.out(3)
                .silent(3)
                .log(1, 5000, "rx: Unable to decrypt packet from 10.77.0.3:5405 (size 80)!")
                .first(new RejectedPackets(), Severity.FAILURE);
        assertThat(finding.headline()).contains("rejects the packets of pvhp3");
    }
}
