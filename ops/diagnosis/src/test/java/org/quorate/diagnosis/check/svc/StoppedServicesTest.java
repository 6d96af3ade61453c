package org.quorate.diagnosis.check.svc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class StoppedServicesTest {
    private final Ward ward = new Ward(3);

    @Test
    void aFailedOneIsResetAndStarted() {
        Finding finding = ward.set(1, "/units/2/state", "failed").first(new StoppedServices(), Severity.WARNING);
        assertThat(finding.headline()).contains("quorate-api on pvhp1 (node 1) has failed");
        assertThat(finding.command()).isEqualTo("systemctl reset-failed quorate-api && systemctl start quorate-api");
    }
}
