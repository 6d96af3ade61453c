package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.FakeClusterFacts.NOW;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.PVHP3;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.assertSilent;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.leased;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.units;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.finding.Severity;

class DetachedManagerCheckTest {
    @Test
    void aStoppedManagerIsOneWarning() {
        FakeClusterFacts cluster = leased().all(PVHP3 + "guard/detached", true);
        assertSilent(cluster);
        cluster.all(PVHP3 + "lrm_ms", NOW - 300_000).set(3, "/units", units("inactive"));
        assertThat(cluster.first(new DetachedManagerCheck(), Severity.WARNING).command())
                .contains("systemctl start quorate-ha");
        assertThat(cluster.report().findings()).hasSize(1);
    }

    @Test
    void aGuardThatHasStartedSinceKeepsNothing() {
        SystemdUnitFacts guard = new SystemdUnitFacts(
                SystemdUnitFacts.WATCHDOG_MUX, "active", 200_000, "success", 0, true, false, false, "");
        assertThat(leased().all(PVHP3 + "guard/detached", true)
                        .all(PVHP3 + "lrm_ms", NOW - 300_000)
                        .set(3, "/units", List.of(guard))
                        .first(new DeadLrmCheck(), Severity.FAILURE)
                        .node())
                .isEqualTo(3);
    }
}
