package org.quorate.diagnosis.check.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.DoctorReport;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class CorosyncUnresponsiveCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void oneThatTheOthersHaveGivenUp() {
        Finding finding = fakeClusterFacts.out(1).late(1).first(new CorosyncUnresponsiveCheck(), Severity.FAILURE);
        assertThat(finding.headline()).contains("is running but unresponsive");
        assertThat(finding.command()).isEqualTo("systemctl restart corosync");
    }

    @Test
    void oneThatTheOthersHaveInTheirRingIsOnlyUnknown() {
        assertThat(fakeClusterFacts.late(1).report().status()).isEqualTo(DoctorReport.Status.UNKNOWN);
    }
}
