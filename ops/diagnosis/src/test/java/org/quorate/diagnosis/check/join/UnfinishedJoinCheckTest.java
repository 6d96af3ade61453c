package org.quorate.diagnosis.check.join;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class UnfinishedJoinCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void aJournalWithoutItsCommand() {
        Finding finding = fakeClusterFacts
                .set(1, "/tree/has_join_journal", true)
                .first(new UnfinishedJoinCheck(), Severity.FAILURE);
        assertThat(finding.headline()).contains("was interrupted");
        assertThat(finding.command()).isEqualTo("systemctl restart quorate-api");
    }

    @Test
    void aNodeThatNeverCame() {
        Finding finding =
                fakeClusterFacts.all("/tree/joining", "pvhp4").first(new UnfinishedJoinCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("join of pvhp4");
        assertThat(finding.command()).isEqualTo("pvecm delnode pvhp4");
    }

    @Test
    void anotherNodeCannotNameTheNodeToBeRemoved() {
        Finding finding =
                fakeClusterFacts.set(2, "/tree/joining", "pvhp3").first(new UnfinishedJoinCheck(), Severity.WARNING);
        assertThat(finding.command()).isEmpty();
    }
}
