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
import org.quorate.diagnosis.preflight.StandbyObjections;
import org.quorate.ha.status.Objections;

class StaleReplicaCheckTest {
    private final FakeClusterFacts cluster = FakePreflight.withServices(List.of("vm:100", "vm:101"));

    private FakeClusterFacts replica(int node, int guest, long ageMinutes, String risk, String doubt) {
        return cluster.set(
                node,
                "/preflight/services/" + guest + "/replicas",
                List.of(new PreflightFacts.Replica(
                        "tank:vm-10" + guest + "-disk-0",
                        FakeClusterFacts.NOW - 60_000 * ageMinutes,
                        FakeClusterFacts.NOW - 60_000 * (ageMinutes - 15),
                        risk,
                        doubt)));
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

    /** Returns what the master is told about the replica of vm:100 on pvhp1. */
    private Objections.Copy told(String former) {
        return StandbyObjections.after(Objections.parse(former), cluster.facts())
                .flatMap(all -> all.copyOn("pvhp1", "vm:100", "pvhp3"))
                .orElseThrow();
    }

    @Test
    void onlyAReplicaThatIsMissingOrLongOverdueHoldsARecovery() {
        replica(1, 0, 45, "is overdue", "");
        assertThat(told(""))
                .isEqualTo(new Objections.Copy(true, "pvhp3", "pvhp1", FakeClusterFacts.NOW / 1000 - 45 * 60, ""));
        replica(1, 0, 180, "", "may be overdue");
        assertThat(told("").fault()).isEmpty();
        replica(1, 0, 180, "is overdue", "");
        assertThat(told("").fault())
                .isEqualTo("on pvhp1, the replica of tank:vm-100-disk-0 is 3 h old, and is overdue");
        cluster.set(1, INSPECTION + "replicas", List.of(new PreflightFacts.Replica("tank:a", 0, 0, "is missing", "")));
        assertThat(told("").fault()).endsWith("is missing");
        cluster.set(
                1, INSPECTION + "replicas", List.of(new PreflightFacts.Replica("tank:a", 1000, 0, "is overdue", "")));
        assertThat(told("").fault())
                .as("if the standby does not say since when")
                .isEmpty();
    }

    @Test
    void aFaultEndsWithItsRepairButNotWithAFailedInspection() {
        String former = "replica vm:100 pvhp3 pvhp1 1 it is old\n";
        replica(1, 0, 7, "", "");
        assertThat(told(former).fault()).isEmpty();
        cluster.set(1, "/preflight", null);
        assertThat(told(former).fault()).isEqualTo("it is old");
    }

    @Test
    void theTimeSinceTheNodeDiedMakesNoReplicaOverdue() {
        replica(1, 0, 180, "is overdue", "")
                .all(FakeHaCluster.PVHP3 + "lrm_ms", FakeClusterFacts.NOW - 170 * 60_000)
                .all(FakeHaCluster.PVHP3 + "state", "fence")
                .out(3)
                .silent(3);
        assertThat(told("").fault()).isEmpty();
        replica(1, 0, 300, "is overdue", "");
        assertThat(told("").fault()).endsWith("is overdue");
    }
}
