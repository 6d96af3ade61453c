package org.quorate.diagnosis.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.fact.PlatformFacts;
import org.quorate.diagnosis.probe.NewerPackageProbe;
import org.quorate.diagnosis.transport.StandaloneCollector;

class CompatibilityTest {
    private static final PlatformFacts DEBIAN =
            new PlatformFacts(false, "debian 12", true, true, "3.1.7-1", List.of(), List.of());

    private static Compatibility of(FakeClusterFacts cluster, PlatformFacts second) {
        return new Compatibility(
                new StandaloneCollector.Result(cluster.facts(), Map.of(1L, DEBIAN, 2L, second), Map.of(3L, "late")));
    }

    @ParameterizedTest
    @CsvSource({
        "debian 13, '', 3.1.9-2, yes",
        "debian 12, 8.1.3, 3.1.9-pve1, yes",
        "debian 11, '', '', no",
        "debian 12, 7.3-3, '', no",
        "debian 12, '', 3.1.9-pve1, no",
        "debian 13, 9.1.17, 3.2.0-pve1, yes",
        "debian 13, 9.1.18, 3.2.0-pve1, unknown",
        "ubuntu 24.04, '', '', unknown"
    })
    void theSystemOfEveryNodeCounts(String system, String pveCluster, String library, String accepted) {
        Compatibility compatibility = of(
                new FakeClusterFacts(2)
                        .set(2, "/pve_cluster", pveCluster)
                        .set(2, "/newer_packages", NewerPackageProbe.among(Map.of("pve-cluster", pveCluster))),
                new PlatformFacts(false, system, true, true, library, List.of(), List.of()));
        assertThat(compatibility.json().path("accepted").asText()).isEqualTo(accepted);
    }

    @Test
    void eachNewerPackageIsNamed() {
        FakeClusterFacts cluster = new FakeClusterFacts(2)
                .set(
                        2,
                        "/newer_packages",
                        NewerPackageProbe.among(Map.of("pve-ha-manager", "5.2.9", "corosync", "3.2.1-pve1")));
        assertThat(of(cluster, DEBIAN).text())
                .startsWith("It is unknown")
                .contains("pve-ha-manager 5.2.9 is newer than 5.2.8", "corosync 3.2.1-pve1 is newer than 3.2.0-pve1");
    }

    @Test
    void whatWasNotExaminedIsNeverAYes() {
        assertThat(of(new FakeClusterFacts(2).silent(2), DEBIAN).text()).startsWith("It is unknown");
        assertThat(of(new FakeClusterFacts(3), DEBIAN).text())
                .startsWith("It is unknown")
                .contains("(node 3)", "late");
    }

    @Test
    void everyObstacleIsNamedAndOutweighsTheUnknown() {
        PlatformFacts unfit =
                new PlatformFacts(false, "debian 12", false, false, "", List.of("gfs\u001b"), List.of("sctp"));
        assertThat(of(new FakeClusterFacts(3), unfit).text())
                .startsWith("Quorate would not accept")
                .contains("systemd", "/dev/fuse", "(gfs?)", "(node 2): sctp");
    }
}
