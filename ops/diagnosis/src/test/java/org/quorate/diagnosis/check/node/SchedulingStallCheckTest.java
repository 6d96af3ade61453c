package org.quorate.diagnosis.check.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class SchedulingStallCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void aStallOfTheLastHour() {
        Finding finding = fakeClusterFacts
                .set(1, "/ring/stalls", List.of(new RingFacts.Stall(FakeClusterFacts.NOW - 60_000, 9000)))
                .first(new SchedulingStallCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("has stalled once");
    }
}
