package org.quorate.diagnosis.check.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class NoMarginTest {
    @Test
    void twoNodes() {
        Finding finding = new Ward(2).first(new NoMargin(), Severity.WARNING);
        assertThat(finding.headline()).contains("loses quorum if one more node fails");
        assertThat(finding.command()).isEqualTo("pvecm help qdevice setup");
    }
}
