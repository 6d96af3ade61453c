package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.SERVICE;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.STATE;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.healthy;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Severity;

class HaDisarmedCheckTest {
    @Test
    void unmanagedServicesAreNoFurtherFinding() {
        FakeClusterFacts cluster = healthy().all(STATE + "disarm", "disarmed").all(SERVICE + "state", "freeze");
        assertThat(cluster.first(new HaDisarmedCheck(), Severity.WARNING).command())
                .isEqualTo("quorate ha-manager crm-command arm-ha");
        assertThat(cluster.report().findings()).hasSize(1);
    }
}
