package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.FakeClusterFacts.NOW;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.assertSilent;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.leased;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.fact.HaFacts;
import org.quorate.diagnosis.finding.Severity;

class LostLeaseCheckTest {
    @Test
    void itIsAWarningForTenMinutesAndThenANoteForADay() {
        HaFacts.Event lost = new HaFacts.Event(NOW - 60_000, HaFacts.Event.LEASE_LOST, "error", "why");
        HaFacts.Event resumed = new HaFacts.Event(NOW - 30_000, HaFacts.Event.RESUMED, "info", "resumed");
        assertThat(leased().set(2, "/ha/events", List.of(lost, resumed))
                        .first(new LostLeaseCheck(), Severity.WARNING)
                        .evidence())
                .hasSize(2)
                .startsWith("why");
        leased().set(2, "/ha/events", List.of(FakeHaCluster.event(lost.kind(), 700_000, "", "why")))
                .first(new LostLeaseCheck(), Severity.NOTE);
        assertSilent(leased().set(
                        2, "/ha/events", List.of(new HaFacts.Event(NOW - 90_000_000, lost.kind(), "error", "why"))));
    }
}
