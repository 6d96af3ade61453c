package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.PVHP3;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.STATE;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.assertSilent;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.leased;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Severity;

class UnreachableGuardCheckTest {
    @Test
    void thePortAndThePeersAreNamed() {
        FakeClusterFacts cluster =
                leased().all(PVHP3 + "guard/unreachable", List.of("pvhp1")).all(STATE + "leases/port", 6000);
        assertThat(cluster.first(new UnreachableGuardCheck(), Severity.WARNING))
                .satisfies(
                        finding -> assertThat(finding.headline()).endsWith("UDP port 6000"),
                        finding -> assertThat(finding.evidence())
                                .containsExactly("pvhp3 (node 3) gets no answer from pvhp1 (node 1)"));
    }

    @Test
    void aPeerThatHasJustStartedIsExcused() {
        assertSilent(leased().all(PVHP3 + "guard/unreachable", List.of("pvhp1")).set(1, "/units/3/age_ms", 5000));
    }
}
