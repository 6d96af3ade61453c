package org.quorate.diagnosis.check.svc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.ClusterVerification;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class ProxmoxDaemonsCheckTest {
    private static final String RESTART = "/usr/lib/quorate/bin/restart-daemons";

    private final FakeClusterFacts cluster =
            new FakeClusterFacts(3).all("/pve_cluster", "9.1.6").set(2, "/programs/0/is_quorate", false);

    @Test
    void eachNodeIsNamedWithItsDaemonsAndTheCommand() {
        Finding remote = cluster.first(new ProxmoxDaemonsCheck(), Severity.WARNING);
        assertThat(remote.headline()).startsWith("pvhp2").endsWith("still runs Proxmox's corosync");
        assertThat(remote.command()).startsWith("ssh ").endsWith(RESTART);

        cluster.set(1, "/programs/0/is_quorate", false).set(1, "/programs/1/is_quorate", false);
        assertThat(cluster.report().findings()).hasSize(2).anySatisfy(own -> {
            assertThat(own.headline()).startsWith("pvhp1").endsWith("corosync and pmxcfs");
            assertThat(own.command()).isEqualTo(RESTART);
        });
    }

    @Test
    void aRollingRestartIsNotRefused() {
        assertThat(ClusterVerification.faults(cluster.all("/programs/0/is_quorate", false)
                        .all("/programs/1/is_quorate", false)
                        .facts()))
                .isEmpty();
    }

    @Test
    void theCommandIsWithheldWhileANodeIsNotExamined() {
        assertThat(cluster.late(3).report().findings())
                .filteredOn(finding -> finding.code().equals("QR-SVC-021"))
                .map(Finding::command)
                .containsExactly("");
    }

    @Test
    void aNodeWithoutThePackageIsNotReported() {
        assertThat(cluster.set(2, "/units/2/name", "pvestatd").report().findings())
                .noneMatch(finding -> finding.code().equals("QR-SVC-021"));
    }

    @Test
    void aNodeOfPlainDebianIsNotReported() {
        assertThat(cluster.all("/pve_cluster", "").report().findings()).isEmpty();
    }
}
