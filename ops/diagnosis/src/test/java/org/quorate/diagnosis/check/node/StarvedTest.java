package org.quorate.diagnosis.check.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class StarvedTest {
    private final Ward ward = new Ward(3);

    @Test
    void aQuotaIsTakenAway() {
        Finding finding = ward.set(1, "/units/1/cpu_quota", "50ms").first(new Starved(), Severity.WARNING);
        assertThat(finding.headline()).contains("gets too little CPU time");
        assertThat(finding.command()).isEqualTo("systemctl set-property corosync CPUQuota=");
    }
}
