package org.quorate.diagnosis.finding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.check.FakeMounts;
import org.quorate.diagnosis.fact.NodeFacts;

class FixPreconditionsTest {
    private static final String RESTART = "ssh root@10.77.0.2 'systemctl restart corosync'";

    private static Finding reviewed(FakeClusterFacts cluster, long node, String command) {
        return new FixPreconditions(cluster.facts())
                .apply(
                        new Finding(
                                "QR-TEST-001",
                                Severity.WARNING,
                                DoctorCheckStage.RISK,
                                node,
                                "",
                                List.of(),
                                "Fix it.",
                                command,
                                "a lot"),
                        false);
    }

    private static void assertWithheld(FakeClusterFacts cluster, long node, String command, String why) {
        assertThat(reviewed(FakeMounts.cluster(), node, command).command()).isEqualTo(command);
        Finding finding = reviewed(cluster, node, command);
        assertThat(finding.command()).isEmpty();
        assertThat(finding.advice()).contains(why);
    }

    @Test
    void aUnitMustExistAndNotBeMasked() {
        assertWithheld(FakeMounts.cluster().set(2, "/units", List.of()), 2, RESTART, "has no corosync.service");
        assertWithheld(FakeMounts.cluster().set(2, "/units/1/masked", true), 2, RESTART, "is masked");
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
                "sed -e x a >/etc/pve/corosync.conf.new",
                "needs quorum");
        assertWithheld(FakeMounts.cluster().out(3), 0, "quorate pvecm rotate authkey", "needs all nodes");
    }

    @Test
    void nothingIsRestartedWhileTheHaServicesAreUnknown() {
        FakeClusterFacts cluster = FakeMounts.cluster().all("/unknown", Map.of(NodeFacts.HA_FILES, NodeFacts.STARVED));

        assertWithheld(cluster, 2, RESTART, "--timeout");
        assertThat(reviewed(cluster, 1, "ip link set dev eth1 up").command()).isNotEmpty();
    }
}
