package org.quorate.diagnosis.check.fs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeMounts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class UnknownOperationCheckTest {
    private static final String OPERATIONS = "/tree/replication/unknown_operations";

    @Test
    void theFindingNamesTheOperation() {
        Finding finding = FakeMounts.cluster()
                .set(2, OPERATIONS, List.of(14))
                .first(new UnknownOperationCheck(), Severity.WARNING);

        assertThat(finding.node()).isEqualTo(2);
        assertThat(finding.evidence()).containsExactly("it does not know the operation 14");
    }

    @Test
    void factsWithoutTheMemberHaveNoFinding() {
        assertThat(FakeMounts.cluster().set(2, OPERATIONS, null).report().findings())
                .isEmpty();
    }
}
