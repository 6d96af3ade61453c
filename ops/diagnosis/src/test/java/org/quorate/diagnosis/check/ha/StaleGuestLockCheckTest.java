package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Severity;

class StaleGuestLockCheckTest {
    @Test
    void aLockThatTheLrmReportsIsAWarning() {
        FakeClusterFacts cluster = FakeHaCluster.with(FakeHaCluster.service("ct:200", true));
        FakeHaCluster.assertSilent(cluster);
        cluster.all(FakeHaCluster.SERVICE + "details/stale_lock", "backup");
        assertThat(cluster.first(new StaleGuestLockCheck(), Severity.WARNING).headline())
                .isEqualTo("ct:200 has the lock 'backup', which no task holds");
    }
}
