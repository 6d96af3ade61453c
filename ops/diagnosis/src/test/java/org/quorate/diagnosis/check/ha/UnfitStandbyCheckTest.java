package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.ha.FakePreflight.INSPECTION;
import static org.quorate.diagnosis.check.ha.FakePreflight.WEB;
import static org.quorate.diagnosis.check.ha.FakePreflight.forecast;
import static org.quorate.diagnosis.check.ha.FakePreflight.ready;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.fact.PreflightFacts;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.preflight.Preflight;
import org.quorate.diagnosis.preflight.Readiness;

class UnfitStandbyCheckTest {
    private static List<String> evidence(FakeClusterFacts cluster) {
        assertThat(forecast(cluster).readiness()).isEqualTo(Readiness.AT_RISK);
        return cluster.first(new UnfitStandbyCheck(), Severity.WARNING).evidence();
    }

    @Test
    void aStandbyCountsEvenIfItIsNotTheTargetUnlessARuleForbidsIt() {
        FakeClusterFacts cluster = ready().set(2, INSPECTION + "problems", List.of("bad\u001bline"));
        assertThat(evidence(cluster)).containsExactly("on pvhp2, bad?line");
        assertThat(forecast(cluster).lossOf("pvhp3").orElseThrow().readiness()).isEqualTo(Readiness.READY);
        assertThat(Preflight.ofMove(cluster.facts(), List.of(WEB), "pvhp2").get(WEB))
                .hasSize(1);
        FakeHaCluster.assertSilent(cluster.all("/preflight/placements/0/allowed", List.of("pvhp1")));
    }

    @ParameterizedTest
    @CsvSource({
        "mount,/,/srv/a is not mounted",
        "error,Stale file handle,Stale file handle",
        "full,true,is full",
        "read_only,true,is read-only",
        "access,drx,web may not write /srv/a/b"
    })
    void aPathIsComparedWithThatOfTheServicesNode(String member, String value, String expected) {
        FakeClusterFacts cluster = ready().all(
                        INSPECTION + "paths",
                        List.of(new PreflightFacts.PathState("/srv/a/b", "web", "", "drwx", "/srv/a", false, false)));
        FakeHaCluster.assertSilent(cluster);
        assertThat(evidence(cluster.set(1, INSPECTION + "paths/0/" + member, value)))
                .singleElement()
                .asString()
                .contains(expected);
        FakeHaCluster.assertSilent(cluster.set(3, INSPECTION + "paths/0/error", "No such file or directory"));
    }

    @Test
    void aDataDirectoryIsComparedOnlyIfBothNodesReportIt() {
        String directories = INSPECTION + "data_directories";
        FakeClusterFacts cluster = ready().set(1, directories, Map.of("PostgreSQL 15/main", "/var/lib/db"));
        FakeHaCluster.assertSilent(cluster);
        Map<String, String> shared = Map.of("PostgreSQL 15/main", "/srv/db");
        assertThat(evidence(cluster.set(3, directories, shared)))
                .containsExactly(
                        "on pvhp1, PostgreSQL 15/main has the data directory /var/lib/db, but pvhp3 uses /srv/db");
        FakeHaCluster.assertSilent(cluster.set(1, directories, shared));
    }

    @Test
    void aPortIsTakenOnlyOnAnOverlappingAddress() {
        FakeClusterFacts cluster = ready().set(
                        3, INSPECTION + "ports", List.of(new PreflightFacts.Port("tcp", "192.0.2.1", 80, "nginx")))
                .set(1, "/preflight/listeners", List.of(new PreflightFacts.Port("tcp", "127.0.0.1", 80, "apache2")));
        FakeHaCluster.assertSilent(cluster);
        assertThat(evidence(cluster.set(1, "/preflight/listeners/0/address", "0.0.0.0")))
                .containsExactly("on pvhp1, TCP port 80 is already in use by apache2");
    }

    @Test
    void theMemoryOfAllArrivingServicesIsAdded() {
        FakeClusterFacts cluster = FakePreflight.withServices(List.of("vm:100", "vm:101"))
                .all("/machine/available_kib", 3 << 20)
                .set(3, INSPECTION + "memory_kib", 2 << 20);
        FakeHaCluster.assertSilent(cluster);
        assertThat(evidence(cluster.set(3, "/preflight/services/1/memory_kib", 2 << 20)))
                .containsExactly("on pvhp1, 3072 MiB of memory are available, and the arriving services need 4096 MiB");
        FakeHaCluster.assertSilent(cluster.set(1, "/preflight/reclaimable_kib", 1 << 20));
    }

    @Test
    void theNodeOfANegativePartnerIsNoStandby() {
        FakeHaCluster.assertSilent(ready().set(2, INSPECTION + "problems", List.of("the port is taken"))
                .all("/preflight/placements/0/barred", List.of("pvhp2")));
    }

    @Test
    void onlyTheSocketUnitOfAnotherServiceIsInTheWay() {
        List<PreflightFacts.Port> socket = List.of(new PreflightFacts.Port("tcp", "*", 3306, "systemd"));
        FakeClusterFacts cluster = ready().set(1, "/preflight/listeners", socket)
                .set(3, INSPECTION + "ports", List.of(new PreflightFacts.Port("tcp", "127.0.0.1", 3306, "mariadbd")));
        assertThat(evidence(cluster)).singleElement().asString().endsWith("by a socket unit of systemd");
        FakeHaCluster.assertSilent(cluster.set(1, INSPECTION + "ports", socket));
    }
}
