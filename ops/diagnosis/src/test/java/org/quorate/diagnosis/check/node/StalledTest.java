package org.quorate.diagnosis.check.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.fact.Ring;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class StalledTest {
    private final Ward ward = new Ward(3);

    @Test
    void aStallOfTheLastHour() {
        Finding finding = ward.set(1, "/ring/stalls", List.of(new Ring.Stall(Ward.NOW - 60_000, 9000)))
                .first(new Stalled(), Severity.WARNING);
        assertThat(finding.headline()).contains("has stalled once");
    }
}
