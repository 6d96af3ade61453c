package org.quorate.diagnosis.check.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.advice.LatencyMeasurements;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.history.LogEventExtractor;
import org.quorate.diagnosis.history.LogFileParser;

class PastDiskHangCheckTest {
    @Test
    void theDiskIsBlamedForAStallAndNoTimeoutIsDerivedFromIt() {
        FakeClusterFacts cluster = recovered(60_000, 25_000)
                .set(2, "/ring/stalls", List.of(new RingFacts.Stall(FakeClusterFacts.NOW - 61_000, 20_000)));

        assertThat(cluster.first(new PastDiskHangCheck(), Severity.WARNING).headline())
                .contains("pvhp2", "25");
        assertThat(cluster.report().findings()).hasSize(1);
        assertThat(LatencyMeasurements.of(cluster.facts()).stall()).isNull();
    }

    @Test
    void shortAndOldWaitsAreNotReported() {
        assertThat(recovered(60_000, 3000).report().findings()).isEmpty();
        assertThat(recovered(4_000_000, 25_000).report().findings()).isEmpty();
    }

    @Test
    void aShortWaitCountsIfItHasHeldUpTheRing() {
        FakeClusterFacts cluster = logged(60_000, "stalled amount=3000 subject=disk");

        assertThat(cluster.first(new PastDiskHangCheck(), Severity.WARNING).headline())
                .contains("pvhp2");
        assertThat(LatencyMeasurements.of(cluster.facts()).stall()).isNull();
    }

    private static FakeClusterFacts recovered(long agoMs, long tookMs) {
        return logged(agoMs, "disk-recovered amount=" + tookMs);
    }

    private static FakeClusterFacts logged(long agoMs, String event) {
        long atMs = FakeClusterFacts.NOW - agoMs;
        String entry = atMs + " @" + event + '\n' + atMs + " notice The disk responds again\n";
        return new FakeClusterFacts(3).set(2, "/events", LogEventExtractor.ofCoded(LogFileParser.history(entry)));
    }
}
