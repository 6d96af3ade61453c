package org.quorate.diagnosis.check.link;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class LinkDownTest {
    private final Ward ward = new Ward(3);

    @Test
    void withoutACauseAtItsEnds() {
        Finding finding = ward.down(2, 1).first(new LinkDown(), Severity.WARNING);
        assertThat(finding.headline()).contains("link 1 between pvhp2 (node 2) and");
    }
}
