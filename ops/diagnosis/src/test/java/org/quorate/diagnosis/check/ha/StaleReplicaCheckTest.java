package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.ha.FakePreflight.INSPECTION;
import static org.quorate.diagnosis.check.ha.FakePreflight.forecast;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.ClusterVerification;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.fact.PreflightFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.preflight.Preflight;
import org.quorate.diagnosis.preflight.Readiness;

class StaleReplicaCheckTest {
    private final FakeClusterFacts cluster = FakePreflight.withServices(List.of("vm:100", "vm:101"));

    private FakeClusterFacts replica(int node, int guest, long ageMinutes, String risk, String doubt) {
        return cluster.set(
                node,
                "/preflight/services/" + guest + "/replicas",
                List.of(new PreflightFacts.Replica(
                        "tank:vm-10" + guest + "-disk-0", FakeClusterFacts.NOW - 60_000 * ageMinutes, risk, doubt)));
    }

    private void assertThatAPlannedMoveIsPossible() {
        assertThat(Preflight.ofMove(cluster.facts(), List.of("vm:100"), "pvhp1").get("vm:100"))
                .isEmpty();
        assertThat(ClusterVerification.faults(cluster.facts())).isEmpty();
    }

    @Test
    void aCurrentReplicaIsNoRisk() {
        FakeHaCluster.assertSilent(replica(1, 0, 7, "", ""));
        assertThat(forecast(cluster).readiness()).isEqualTo(Readiness.READY);
    }

    @Test
    void theOverdueReplicasOfAStandbyAreOneWarningThatStopsNoMove() {
        replica(1, 0, 45, "is overdue", "");
        Finding finding = replica(1, 1, 180, "is overdue", "").first(new StaleReplicaCheck(), Severity.WARNING);
        assertThat(finding.headline()).startsWith("vm:100 and vm:101 would find no current replica on pvhp1");
        assertThat(finding.evidence())
                .containsExactly(
                        "on pvhp1, the replica of tank:vm-100-disk-0 is 45 min old, and is overdue",
                        "on pvhp1, the replica of tank:vm-101-disk-0 is 3 h old, and is overdue");
        assertThat(forecast(cluster).lossOf("pvhp3").orElseThrow().readiness()).isEqualTo(Readiness.AT_RISK);
        assertThatAPlannedMoveIsPossible();
    }

    @Test
    void aStandbyCountsEvenIfItIsNotTheTarget() {
        assertThat(replica(2, 0, 45, "is overdue", "")
                        .first(new StaleReplicaCheck(), Severity.WARNING)
                        .node())
                .isEqualTo(2);
        assertThat(forecast(cluster).summary()).endsWith("can start it with current data.");
    }

    @Test
    void aReplicaThatCannotBeJudgedIsNotReady() {
        replica(1, 0, 1, "", "may be overdue").first(new UntestedFailoverCheck(), Severity.WARNING);
        assertThat(forecast(cluster).readiness()).isEqualTo(Readiness.UNKNOWN);
        assertThatAPlannedMoveIsPossible();
    }

    @Test
    void aStandbyOfAnOlderReleaseIsUnknownOnlyForAGuestThatNeedsReplicas() {
        FakeHaCluster.assertSilent(cluster.set(1, INSPECTION + "needs_replicas", null));
        assertThat(cluster.set(3, INSPECTION + "needs_replicas", true)
                        .first(new UntestedFailoverCheck(), Severity.WARNING)
                        .evidence())
                .singleElement()
                .asString()
                .endsWith("does not examine replicas");
        assertThat(forecast(cluster).readiness()).isEqualTo(Readiness.UNKNOWN);
        assertThatAPlannedMoveIsPossible();
    }
}
