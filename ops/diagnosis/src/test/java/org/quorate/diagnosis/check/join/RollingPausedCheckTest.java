package org.quorate.diagnosis.check.join;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class RollingPausedCheckTest {
    @Test
    void aPauseIsAWarningWithItsReason() {
        Finding finding =
                RollingInProgressCheckTest.at("verify", true, 1000).first(new RollingPausedCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("a rolling reboot is paused at the step 'verify'", "2 of 3");
        assertThat(finding.evidence()).containsExactly("why");
        assertThat(finding.command()).isEqualTo("quorate rolling status");
    }

    @Test
    void anOverdueStepNoLongerExcusesItsNode() {
        assertThat(RollingInProgressCheckTest.at("reboot", false, -1)
                        .out(3)
                        .silent(3)
                        .report()
                        .findings())
                .anyMatch(finding -> finding.node() == 3)
                .anyMatch(finding -> finding.headline().contains("is overdue"));
    }
}
