package org.quorate.diagnosis.check.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class ClocksTest {
    private final Ward ward = new Ward(3);

    @Test
    void theOneThatDiffersFromMostIsBlamed() {
        Finding finding = ward.skew(2, 60_000).skew(3, 60_000).first(new Clocks(), Severity.WARNING);
        assertThat(finding.headline()).contains("clock of pvhp1 (node 1) is 60 s behind");
        assertThat(finding.command()).isEqualTo("timedatectl set-ntp true");
    }
}
