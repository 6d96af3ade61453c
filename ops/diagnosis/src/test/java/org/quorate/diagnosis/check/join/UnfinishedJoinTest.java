package org.quorate.diagnosis.check.join;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class UnfinishedJoinTest {
    private final Ward ward = new Ward(3);

    @Test
    void aJournalWithoutItsCommand() {
        Finding finding = ward.set(1, "/tree/has_join_journal", true).first(new UnfinishedJoin(), Severity.FAILURE);
        assertThat(finding.headline()).contains("was interrupted");
        assertThat(finding.command()).isEqualTo("systemctl restart quorate-api");
    }

    @Test
    void aNodeThatNeverCame() {
        Finding finding = ward.all("/tree/joining", "pvhp4").first(new UnfinishedJoin(), Severity.WARNING);
        assertThat(finding.headline()).contains("join of pvhp4");
        assertThat(finding.command()).isEqualTo("pvecm delnode pvhp4");
    }
}
