package org.quorate.diagnosis.check.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class WrongExpectationTest {
    private final Ward ward = new Ward(3);

    @Test
    void tooMany() {
        Finding finding = ward.all("/ring/votes/expected", 5).first(new WrongExpectation(), Severity.WARNING);
        assertThat(finding.headline()).contains("expects 5 votes, but the listed nodes have 3");
        assertThat(finding.command()).isEqualTo("quorate quorumtool -e 3");
    }
}
