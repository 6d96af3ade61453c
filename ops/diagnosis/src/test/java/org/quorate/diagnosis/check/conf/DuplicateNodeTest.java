package org.quorate.diagnosis.check.conf;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class DuplicateNodeTest {
    private final Ward ward = new Ward(3);

    @Test
    void anId() {
        Finding finding = ward.file(3, "nodelist.node.2.nodeid", "2").first(new DuplicateNode(), Severity.WARNING);
        assertThat(finding.headline()).contains("the id 2 twice: for pvhp2 and pvhp3");
        assertThat(finding.command()).isEqualTo(Ward.confOf1To3(""));
    }

    @Test
    void anAddress() {
        Finding finding =
                ward.file(3, "nodelist.node.2.ring1_addr", "10.77.1.2").first(new DuplicateNode(), Severity.WARNING);
        assertThat(finding.headline()).contains("the address 10.77.1.2 on link 1 twice");
        assertThat(finding.command()).isEqualTo(Ward.confOf1To3(""));
    }
}
