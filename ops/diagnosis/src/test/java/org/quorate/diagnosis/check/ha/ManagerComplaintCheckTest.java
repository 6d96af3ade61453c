package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.WEB;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.assertSilent;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.service;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.with;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.fact.HaLocalFacts;
import org.quorate.diagnosis.finding.Severity;

class ManagerComplaintCheckTest {

    private static FakeClusterFacts logging(boolean isRunning, long ageMs, long spanMs) {
        return with(service(WEB, isRunning))
                .set(3, "/ha/local/complaints", List.of(new HaLocalFacts.Complaint("cannot write", ageMs, spanMs)));
    }

    @Test
    void onlyALineThatIsStillRepeatedCounts() {
        assertThat(logging(true, 1000, 10_000)
                        .first(new ManagerComplaintCheck(), Severity.WARNING)
                        .headline())
                .endsWith("cannot write");
        assertSilent(logging(true, 1000, 0));
        assertSilent(logging(true, 60_000, 10_000));
    }

    @Test
    void itIsOnlyEvidenceForAServiceThatDoesNotStart() {
        assertThat(logging(false, 1000, 10_000)
                        .first(new ServiceStateCheck(), Severity.FAILURE)
                        .evidence())
                .anyMatch(line -> line.endsWith("cannot write"));
    }
}
