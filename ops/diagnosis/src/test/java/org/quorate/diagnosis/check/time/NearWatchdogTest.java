package org.quorate.diagnosis.check.time;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class NearWatchdogTest {
    @Test
    void thirtyNodesAtTheDefault() {
        Finding finding = new Ward(31).first(new NearWatchdog(), Severity.WARNING);
        assertThat(finding.headline()).contains("a failover takes 48 s");
    }
}
