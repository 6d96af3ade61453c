package org.quorate.diagnosis.check.conf;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class OtherNodeListTest {
    private final Ward ward = new Ward(3);

    @Test
    void otherVotes() {
        Finding finding =
                ward.file(3, "nodelist.node.0.quorum_votes", "2").first(new OtherNodeList(), Severity.WARNING);
        assertThat(finding.headline()).contains("a different node list");
        assertThat(finding.command()).isEqualTo(Ward.confOf1To3(""));
    }
}
