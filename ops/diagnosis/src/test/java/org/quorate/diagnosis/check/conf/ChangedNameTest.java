package org.quorate.diagnosis.check.conf;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class ChangedNameTest {
    private final Ward ward = new Ward(3);

    @Test
    void theRingStillHasTheOldAddress() {
        Finding finding = ward.confAll("nodelist.node.1.ring1_addr", "b")
                .all("/conf/resolved/b", "10.9.9.9")
                .first(new ChangedName(), Severity.WARNING);
        assertThat(finding.headline()).contains("b now resolves to 10.9.9.9, but corosync still uses 10.77.1.2");
    }
}
