package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.STATE;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Severity;

class SecondCopyCheckTest {
    private final FakeClusterFacts cluster =
            FakeHaCluster.healthy().all(STATE + "nodes/0/second_copies", List.of("systemd:web.service"));

    @Test
    void aSecondCopyIsAFailure() {
        assertThat(cluster.first(new SecondCopyCheck(), Severity.FAILURE).command())
                .contains("explain systemd:web.service");
    }

    @Test
    void theLastReportOfADeadLrmDoesNotCount() {
        assertThat(cluster.all(STATE + "nodes/0/lrm_ms", 1).report().findings())
                .noneMatch(finding -> finding.code().equals("QR-HA-022"));
    }
}
