package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.FakeClusterFacts.NOW;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.healthy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.fact.HaFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.history.ClusterTimeline;

class WatchdogResetCheckTest {
    @Test
    void aResetIsAWarningForADay() {
        assertThat(after(HaFacts.Event.RESET, 60_000)
                        .first(new WatchdogResetCheck(), Severity.WARNING)
                        .evidence())
                .startsWith("why");
        assertThat(after(HaFacts.Event.RESET, 90_000_000).report().findings()).isEmpty();
    }

    @Test
    void whatMayHaveBeenAPowerLossIsANote() {
        assertThat(after(HaFacts.Event.UNEXPLAINED_STOP, 60_000)
                        .first(new WatchdogResetCheck(), Severity.NOTE)
                        .headline())
                .doesNotContain("watchdog");
    }

    @Test
    void theEventIsInTheTimelineUnlessTheAnswerIsUnproven() {
        assertThat(ClusterTimeline.of(
                        after(HaFacts.Event.RESET, 60_000).skew(2, 5000).facts()))
                .containsExactly(
                        new ClusterTimeline.Entry(NOW - 65_000, Severity.FAILURE, List.of(2L), "HA on pvhp2: why."));
        assertThat(ClusterTimeline.of(
                        after(HaFacts.Event.RESET, 60_000).unproven(2).facts()))
                .isEmpty();
    }

    private static FakeClusterFacts after(String kind, long agoMs) {
        return healthy().set(2, "/ha/events", List.of(new HaFacts.Event(NOW - agoMs, kind, "error", "why")));
    }

    @Test
    void aFreshResetComesBeforeAStandingRisk() {
        assertThat(healthy()
                        .all(FakeHaCluster.STATE + "no_takeover", "two_node is set")
                        .set(2, "/ha/events", List.of(FakeHaCluster.event(HaFacts.Event.RESET, 60_000, "", "why")))
                        .report()
                        .findings())
                .extracting(Finding::code)
                .containsExactly("QR-HA-010", "QR-HA-008");
    }
}
