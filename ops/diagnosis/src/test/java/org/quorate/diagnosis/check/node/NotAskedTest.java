package org.quorate.diagnosis.check.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.Doctor;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;

class NotAskedTest {
    private final Ward ward = new Ward(3);

    @Test
    void itCountsOnlyIfAllHaveToAnswer() {
        ward.silent(2);
        assertThat(ward.report().findings()).isEmpty();
        assertThat(ward.report().unknown()).containsExactly("the state of pvhp2 (node 2): no route");
        assertThat(Doctor.examine(ward.facts(), true).findings())
                .extracting(Finding::code)
                .containsExactly("QR-NODE-010");
    }
}
