package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.ha.FakePreflight.INSPECTION;
import static org.quorate.diagnosis.check.ha.FakePreflight.ready;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.DoctorReport;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.UnknownReason;
import org.quorate.diagnosis.finding.Severity;

class UntestedFailoverCheckTest {
    @Test
    void aTestWithoutAResultIsAWarning() {
        assertThat(ready().set(1, INSPECTION + "untested", List.of("/srv hangs"))
                        .first(new UntestedFailoverCheck(), Severity.WARNING)
                        .evidence())
                .containsExactly("on pvhp1, /srv hangs");
    }

    @Test
    void aLateProbeLeavesTheStatusUnknown() {
        FakeClusterFacts cluster = ready().set(2, "/preflight", null);
        cluster.set(2, "/unknown", Map.of(NodeFacts.PREFLIGHT, UnknownReason.TIMED_OUT));
        assertThat(cluster.report().status()).isEqualTo(DoctorReport.Status.UNKNOWN);
    }
}
