package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.PVHP3;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.STATE;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.allGuards;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.assertSilent;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.healthy;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.leased;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Severity;

class NoWatchdogTakeoverCheckTest {
    @Test
    void theMastersReasonIsShown() {
        assertThat(healthy()
                        .all(STATE + "no_takeover", "two_node is set")
                        .first(new NoWatchdogTakeoverCheck(), Severity.WARNING)
                        .evidence())
                .containsExactly("two_node is set");
    }

    @Test
    void twoNodeNeedsAFenceDeviceForEachNode() {
        FakeClusterFacts cluster = allGuards(leased(), "fence_device", true)
                .all(STATE + "no_takeover", "two_node is set")
                .all(STATE + "leases/two_node", true);
        assertSilent(cluster);
        assertThat(cluster.all(PVHP3 + "guard/fence_device", false)
                        .first(new NoWatchdogTakeoverCheck(), Severity.WARNING)
                        .evidence())
                .containsExactly("two_node is set", "pvhp3 (node 3) has no fence device");
    }
}
