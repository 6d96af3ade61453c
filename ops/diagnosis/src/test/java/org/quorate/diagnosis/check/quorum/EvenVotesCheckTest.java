package org.quorate.diagnosis.check.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class EvenVotesCheckTest {
    @Test
    void fourAreAWarning() {
        Finding finding = new FakeClusterFacts(4).first(new EvenVotesCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("an even split of the cluster");
    }

    @Test
    void eightAreANote() {
        Finding finding = new FakeClusterFacts(8).first(new EvenVotesCheck(), Severity.NOTE);
        assertThat(finding.headline()).contains("an even split of the cluster");
    }
}
