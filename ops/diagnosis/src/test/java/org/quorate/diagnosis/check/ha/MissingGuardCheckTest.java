package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.FakeClusterFacts.NOW;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.PVHP3;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.STATE;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.allGuards;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.assertSilent;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.leased;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Severity;

class MissingGuardCheckTest {
    @Test
    void theNodeIsNamedUnlessHaHasJustBeenConfigured() {
        FakeClusterFacts cluster = allGuards(leased(), "obstacle", "mixed");
        assertSilent(cluster);
        for (long id = 1; id <= 3; id++) {
            cluster.set(id, PVHP3 + "guard", null);
        }
        assertThat(cluster.first(new MissingGuardCheck(), Severity.NOTE).evidence())
                .containsExactly("pvhp3 (node 3) runs Quorate's manager without a guard");
        assertSilent(cluster.all(STATE + "configured_ms", NOW - 20_000));
    }
}
