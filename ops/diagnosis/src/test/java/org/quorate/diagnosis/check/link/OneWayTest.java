package org.quorate.diagnosis.check.link;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class OneWayTest {
    private final Ward ward = new Ward(3);

    @Test
    void pingsArriveAndPongsDoNot() {
        Finding finding = ward.set(1, "/ring/links/1/connected", false)
                .set(1, "/ring/links/1/heard", true)
                .first(new OneWay(), Severity.WARNING);
        assertThat(finding.headline()).contains("one direction only");
        assertThat(finding.command()).isEqualTo("ip route get to 10.77.1.2");
    }
}
