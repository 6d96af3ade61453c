package org.quorate.diagnosis.check.join;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class GhostTest {
    private final Ward ward = new Ward(3);

    @Test
    void itsGuestsAreNotRemoved() {
        Finding finding = ward.set(1, "/tree/guests/old", 2).first(new Ghost(), Severity.WARNING);
        assertThat(finding.headline()).contains("old is not a cluster member");
        assertThat(finding.command()).isEqualTo("find /etc/pve/nodes/old -name '*.conf'");
    }
}
