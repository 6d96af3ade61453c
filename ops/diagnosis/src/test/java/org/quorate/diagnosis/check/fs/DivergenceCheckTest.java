package org.quorate.diagnosis.check.fs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.fact.LoggedEvent;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class DivergenceCheckTest {
    @Test
    void theFindingNamesTheOtherMember() {
        Finding finding = divergedHoursAgo(1).first(new DivergenceCheck(), Severity.WARNING);

        assertThat(finding.headline()).contains("pvhp2", "had diverged");
        assertThat(finding.evidence()).singleElement().asString().contains("pvhp3");
    }

    @Test
    void theFindingEndsAfterADay() {
        assertThat(divergedHoursAgo(25).report().findings()).isEmpty();
    }

    private static FakeClusterFacts divergedHoursAgo(int hours) {
        long atMs = FakeClusterFacts.NOW - hours * 3_600_000L;
        return new FakeClusterFacts(3)
                .set(
                        2,
                        "/events",
                        List.of(new LoggedEvent(
                                atMs, LoggedEvent.Kind.FILES, 3, -1, 0, List.of(), List.of(), "diverged", "")));
    }
}
