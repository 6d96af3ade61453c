package org.quorate.diagnosis.check.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.Report;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class EngineSilentTest {
    private final Ward ward = new Ward(3);

    @Test
    void oneThatTheOthersHaveGivenUp() {
        Finding finding = ward.out(1).late(1).first(new EngineSilent(), Severity.FAILURE);
        assertThat(finding.headline()).contains("is running but unresponsive");
        assertThat(finding.command()).isEqualTo("systemctl restart corosync");
    }

    @Test
    void oneThatTheOthersHaveInTheirRingIsOnlyUnknown() {
        assertThat(ward.late(1).report().status()).isEqualTo(Report.Status.UNKNOWN);
    }
}
