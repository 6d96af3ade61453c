package org.quorate.diagnosis.check.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class ExpectedVotesMismatchCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void tooMany() {
        Finding finding = fakeClusterFacts
                .all("/ring/votes/expected", 5)
                .first(new ExpectedVotesMismatchCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("expects 5 votes, but the listed nodes have 3");
        assertThat(finding.command()).isEqualTo("quorate quorumtool -e 3");
    }
}
