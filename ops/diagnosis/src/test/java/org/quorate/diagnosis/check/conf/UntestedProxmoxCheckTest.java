package org.quorate.diagnosis.check.conf;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Acknowledgements;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.probe.NewerPackageProbe;

class UntestedProxmoxCheckTest {
    private final FakeClusterFacts cluster = new FakeClusterFacts(3);

    private void install(long node, String pveCluster, String haManager, String corosync) {
        cluster.set(node, "/pve_cluster", pveCluster)
                .set(
                        node,
                        "/newer_packages",
                        NewerPackageProbe.among(
                                Map.of("pve-cluster", pveCluster, "pve-ha-manager", haManager, "corosync", corosync)));
    }

    private List<String> headlines() {
        return cluster.report().findings().stream().map(Finding::headline).toList();
    }

    @ParameterizedTest
    @CsvSource({
        "9.1.18, 5.2.8, 3.2.0-pve1, pve-cluster 9.1.18, /etc/pve",
        "9.1.999, 5.2.8, 3.2.0-pve1, pve-cluster 9.1.999, /etc/pve",
        "10.0.0~1, 5.2.8, 3.2.0-pve1, pve-cluster 10.0.0~1, /etc/pve",
        "9.1.17, 5.2.10, 3.2.0-pve1, pve-ha-manager 5.2.10, migrations",
        "9.1.17, 5.2.8, 3.2.0-pve2, corosync 3.2.0-pve2, membership",
        "9.1.17, 5.2.8, 1:3.0.0-pve1, corosync 1:3.0.0-pve1, membership"
    })
    void aNewerPackageIsNamedWithWhatToWatch(
            String pveCluster, String haManager, String corosync, String newer, String watch) {
        install(2, pveCluster, haManager, corosync);
        Finding finding = cluster.first(new UntestedProxmoxCheck(), Severity.WARNING);
        assertThat(headlines()).containsExactly(newer + " is newer than this release of Quorate");
        assertThat(finding.advice()).contains("installed on pvhp2.", watch, "--acknowledge QR-CONF-018");
    }

    @ParameterizedTest
    @CsvSource({
        "'', '', ''",
        "8.1.3, 4.0.7, 3.1.9-pve1",
        "9.1.6, 5.2.0, 3.1.10-pve3",
        "9.1.17, 5.2.8, 3.2.0-pve1",
        "'', '', 3.2.0-2"
    })
    void followedVersionsAreSilent(String pveCluster, String haManager, String corosync) {
        install(2, pveCluster, haManager, corosync);
        assertThat(headlines()).isEmpty();
    }

    @Test
    void factsWithoutTheMemberHaveNoFinding() {
        cluster.set(2, "/pve_cluster", "9.1.17").set(2, "/newer_packages", null);
        assertThat(headlines()).isEmpty();
    }

    @Test
    void anAcknowledgementCoversExactlyThatVersionOnAllNodes() {
        install(2, "9.1.18", "5.2.8", "3.2.0-pve1");
        Finding finding = cluster.first(new UntestedProxmoxCheck(), Severity.WARNING);
        cluster.set(1, "/acknowledged", List.of(Acknowledgements.accept(finding, "ann", 0, "")));
        install(3, "9.1.18", "5.2.8", "3.2.0-pve1");
        assertThat(headlines()).isEmpty();

        install(3, "9.1.19", "5.2.9", "3.2.0-pve1");
        assertThat(headlines())
                .containsExactlyInAnyOrder(
                        "pve-cluster 9.1.19 is newer than this release of Quorate",
                        "pve-ha-manager 5.2.9 is newer than this release of Quorate");
    }
}
