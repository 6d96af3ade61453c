package org.quorate.diagnosis.check.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class SwappingTest {
    private final Ward ward = new Ward(3);

    @Test
    void halfOfItInSwap() {
        Finding finding = ward.set(1, "/programs/0/swapped_kib", 100_000).first(new Swapping(), Severity.WARNING);
        assertThat(finding.headline()).contains("corosync on pvhp1 (node 1) is swapped out");
    }
}
