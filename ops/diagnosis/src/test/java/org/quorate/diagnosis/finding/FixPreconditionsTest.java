package org.quorate.diagnosis.finding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.finding.FixEffect.General.NEEDS_ALL_NODES;
import static org.quorate.diagnosis.finding.FixSteps.change;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.check.FakeMounts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.UnknownReason;

class FixPreconditionsTest {
    private static final FixStep RESTART = Systemctl.RESTART.of("corosync").on(2);

    private static void assertWithheld(FakeClusterFacts cluster, long node, FixStep fix, String why) {
        assertThat(FakeFix.finding(FakeMounts.cluster(), node, fix).command()).isNotEmpty();
        Finding finding = FakeFix.finding(cluster, node, fix);
        assertThat(finding.command()).isEmpty();
        assertThat(finding.advice()).contains(why);
    }

    @Test
    void aUnitMustExistAndNotBeMasked() {
        assertWithheld(FakeMounts.cluster().set(2, "/units", List.of()), 2, RESTART, "has no corosync.service");
        assertWithheld(FakeMounts.cluster().set(2, "/units/1/masked", true), 2, RESTART, "is masked");
    }

    @Test
    void aUnitMayBeMaskedIfAnEarlierStepUnmasksIt() {
        FakeClusterFacts masked = FakeMounts.cluster().set(2, "/units/1/masked", true);
        assertThat(FakeFix.finding(
                                masked, 2, Systemctl.UNMASK.of("corosync").on(2).then(RESTART))
                        .command())
                .isNotEmpty();
    }

    @Test
    void eachStepIsCheckedOnItsOwnNode() {
        assertWithheld(FakeMounts.cluster().set(2, "/units/1/masked", true), 3, RESTART, "is masked on pvhp2");
        assertWithheld(
                FakeMounts.cluster().set(2, "/tree/state", "READ_ONLY"),
                0,
                change("true").then(SharedTree.publish("/a", 2).on(2)),
                "needs quorum");
    }

    @Test
    void theNodeMustAcceptALogin() {
        assertWithheld(
                FakeMounts.cluster()
                        .out(2)
                        .echoes(2, 0, "answered", 0)
                        .echoes(2, 1, "answered", 0)
                        .silent(2),
                2,
                RESTART,
                "ssh cannot reach pvhp2");
        assertWithheld(
                FakeMounts.cluster().set(2, "/tree/trust/ssh_codes", List.of("ROOT_REFUSED")),
                2,
                RESTART,
                "ssh cannot reach pvhp2");
    }

    @Test
    void aChangeOfTheClusterNeedsQuorum() {
        assertWithheld(
                FakeMounts.cluster().set(1, "/tree/state", "READ_ONLY"),
                0,
                SharedTree.publish("/a", 2),
                "needs quorum");
        assertWithheld(FakeMounts.cluster().out(3), 0, change("rotate", NEEDS_ALL_NODES), "needs all nodes");
    }

    @Test
    void nothingIsRestartedWhileTheHaServicesAreUnknown() {
        FakeClusterFacts cluster =
                FakeMounts.cluster().all("/unknown", Map.of(NodeFacts.HA_FILES, UnknownReason.STARVED));

        assertWithheld(cluster, 2, RESTART, "--timeout");
        assertThat(FakeFix.finding(cluster, 1, change("ip link set dev eth1 up"))
                        .command())
                .isNotEmpty();
    }
}
