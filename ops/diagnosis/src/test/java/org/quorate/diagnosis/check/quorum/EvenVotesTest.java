package org.quorate.diagnosis.check.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class EvenVotesTest {
    @Test
    void fourAreAWarning() {
        Finding finding = new Ward(4).first(new EvenVotes(), Severity.WARNING);
        assertThat(finding.headline()).contains("an even split of the cluster");
    }

    @Test
    void eightAreANote() {
        Finding finding = new Ward(8).first(new EvenVotes(), Severity.NOTE);
        assertThat(finding.headline()).contains("an even split of the cluster");
    }
}
