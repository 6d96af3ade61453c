package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.allGuards;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.leased;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.finding.Severity;

class LeaseQuorumOptionsCheckTest {
    @Test
    void theOptionsAreNamed() {
        assertThat(allGuards(leased(), "obstacle", "quorum_options")
                        .first(new LeaseQuorumOptionsCheck(), Severity.NOTE)
                        .evidence()
                        .getFirst())
                .contains("auto_tie_breaker");
    }
}
