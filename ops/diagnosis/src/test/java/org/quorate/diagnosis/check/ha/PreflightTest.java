package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.ha.FakePreflight.INSPECTION;
import static org.quorate.diagnosis.check.ha.FakePreflight.forecast;
import static org.quorate.diagnosis.check.ha.FakePreflight.ready;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.fact.HaDeviceFacts;
import org.quorate.diagnosis.preflight.NodeLoss;
import org.quorate.diagnosis.preflight.Obstacle;
import org.quorate.diagnosis.preflight.Preflight;
import org.quorate.diagnosis.preflight.Readiness;

class PreflightTest {
    private static NodeLoss loss(FakeClusterFacts cluster) {
        return forecast(cluster).lossOf("pvhp3").orElseThrow();
    }

    @Test
    void aMissingOrUnauthenticatedAnswerIsNeverReady() {
        assertThat(forecast(ready()).readiness()).isEqualTo(Readiness.READY);
        assertThat(List.of(ready().silent(2), ready().silent(3), ready().unproven(2), FakeHaCluster.leased()))
                .map(cluster -> forecast(cluster).readiness())
                .containsOnly(Readiness.UNKNOWN);
        assertThat(Preflight.of(new FakeClusterFacts(3).facts())).isEmpty();
    }

    @Test
    void theTimeFollowsTheLeaseTheRingAndTheLocks() {
        NodeLoss leased = loss(ready().set(3, INSPECTION + "start_ms", 7000));
        assertThat(leased.seconds()).hasValue(20);
        assertThat(leased.secondsOf(leased.services().getFirst())).hasValue(27);
        assertThat(loss(ready().confAll("totem.token", "20000").confAll("totem.consensus", "24000"))
                        .seconds())
                .hasValue(51);
        assertThat(loss(FakeHaCluster.healthy()).seconds()).hasValue(130);
        assertThat(loss(FakeHaCluster.healthy().all(FakeHaCluster.STATE + "master", "pvhp3"))
                        .seconds()
                        .orElseThrow())
                .isBetween(210, 220);
    }

    @Test
    void whatPreventsAnyTakeoverLeavesNoTime() {
        List<NodeLoss> losses = Stream.of(
                        ready().out(2),
                        ready().all(FakeHaCluster.STATE + "disarm", "disarmed")
                                .all(FakeHaCluster.PVHP3 + "armed", false),
                        ready().all(FakeHaCluster.STATE + "no_takeover", "two_node is set"),
                        ready().all(FakeHaCluster.PVHP3 + "armed", false),
                        ready().all(
                                        "/ha/devices",
                                        new HaDeviceFacts(
                                                "",
                                                List.of(),
                                                List.of(new HaDeviceFacts.FenceFault("pvhp3", "", "fails", false)),
                                                List.of())))
                .map(PreflightTest::loss)
                .toList();
        assertThat(losses)
                .allMatch(loss -> loss.seconds().isEmpty())
                .flatMap(NodeLoss::obstacles)
                .map(each -> each.kind().name())
                .containsExactly("QUORUM", "MANAGER", "FENCING", "FENCING", "FENCING");
    }

    @Test
    void aTargetNeedsItsManagerAndItsWatchdog() {
        assertThat(Stream.of(
                        ready().set(1, "/units", FakeHaCluster.units("failed")),
                        ready().set(1, "/ha/watchdog_problem", "busy")))
                .flatMap(cluster -> loss(cluster).services().getFirst().obstacles())
                .map(Obstacle::text)
                .containsExactly("on pvhp1, quorate-ha is failed", "on pvhp1, there is no watchdog: busy");
    }

    @Test
    void aMoveDoesNotRelyOnAnOldResult() {
        assertThat(Preflight.ofMove(
                        ready().set(1, "/preflight/superseded", true).facts(), List.of("systemd:web.service"), "pvhp1"))
                .containsValue(List.of(Obstacle.unfinished("pvhp1")));
    }
}
