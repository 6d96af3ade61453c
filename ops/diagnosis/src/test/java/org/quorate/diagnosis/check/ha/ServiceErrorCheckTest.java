package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.SERVICE;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.WEB;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.event;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.failed;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.healthy;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.service;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.with;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.fact.HaFacts;
import org.quorate.diagnosis.fact.HaServiceDetails;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.preflight.Readiness;

class ServiceErrorCheckTest {
    @Test
    void theServiceIsNamedAndQuoted() {
        Finding finding = healthy()
                .all(SERVICE + "state", "error")
                .all(SERVICE + "id", "systemd:a;b")
                .first(new ServiceErrorCheck(), Severity.FAILURE);
        assertThat(finding.headline()).isEqualTo("HA has given up on systemd:a;b");
        assertThat(finding.command()).isEqualTo("quorate ha-manager explain 'systemd:a;b'");
    }

    @Test
    void theFirstServiceOfAnOrderIsQuotedAndExplainsTheNext() {
        FakeClusterFacts cluster = failed(
                with(service(WEB, false), service("ip:10.0.0.9", false, WEB)),
                "Job for web.service failed",
                "no such user");
        Finding finding = cluster.first(new ServiceErrorCheck(), Severity.FAILURE);
        assertThat(finding.headline()).isEqualTo(WEB + " has failed on pvhp3 (node 3): no such user");
        assertThat(finding.symptoms()).extracting(Finding.Symptom::headline).contains("ip:10.0.0.9 waits for " + WEB);
        assertThat(cluster.report().findings()).hasSize(1);
    }

    @Test
    void thePreflightAddsWhatAnAgentDoesNotSay() {
        FakeClusterFacts cluster = failed(with(service("ocf:db", false)), "the server failed to start", "")
                .all(SERVICE + "state", "error")
                .set(
                        3,
                        "/preflight",
                        Map.of("services", List.of(Map.of("id", "ocf:db", "problems", List.of("unknown variable")))));
        assertThat(cluster.first(new ServiceErrorCheck(), Severity.FAILURE).headline())
                .endsWith("the server failed to start; unknown variable");
    }

    @Test
    void aFailedCheckIsNotReplacedByTheJournal() {
        assertThat(failed(with(service(WEB, false)), "its health check fails: 503", "stop timed out")
                        .first(new ServiceErrorCheck(), Severity.FAILURE)
                        .headline())
                .endsWith("503");
    }

    @Test
    void aFullDiskComesFirst() {
        List<Finding> findings = failed(with(service(WEB, false)), "it has exited", "No space left on device")
                .set(3, "/disks/0/free_bytes", 0)
                .report()
                .findings();
        assertThat(findings).extracting(Finding::code).containsExactly("QR-DISK-001");
        assertThat(findings.getFirst().symptoms())
                .extracting(Finding.Symptom::code)
                .contains("QR-HA-004");
    }

    @Test
    void aGuestIsQuotedAsLongAsItsErrorLasts() {
        FakeClusterFacts cluster = with(service("vm:100", false))
                .all(SERVICE + "state", "error")
                .set(
                        3,
                        "/ha/events",
                        List.of(
                                event(HaFacts.Event.ACTION_FAILED, 9_000_000, "vm:100", "no bridge vmbr1"),
                                event(HaFacts.Event.SERVICE_GIVEN_UP, 8_999_000, "vm:100", "failed")));
        assertThat(cluster.first(new ServiceErrorCheck(), Severity.FAILURE).headline())
                .endsWith(": no bridge vmbr1");
    }

    @Test
    void anOldErrorIsNotQuotedForANewJob() {
        assertThat(failed(with(service(WEB, false)), "Job for web.service canceled", "old")
                        .set(3, "/ha/local/instances/0/error_age_ms", 900_000)
                        .first(new ServiceErrorCheck(), Severity.FAILURE)
                        .headline())
                .endsWith("canceled");
    }

    @Test
    void aRestartIsAFailureAndARiskUntilItHasSucceeded() {
        HaFacts.Event failure = event(HaFacts.Event.SERVICE_UNHEALTHY, 40_000, WEB, "status 401");
        FakeClusterFacts cluster = FakePreflight.ready()
                .all(FakeHaCluster.STATE + "services", List.of(service(WEB, true)))
                .all(
                        SERVICE + "details/failures",
                        List.of(new HaServiceDetails.Failure("pvhp3", 1, "status 401", false, false)))
                .set(3, "/ha/events", List.of(failure));
        assertThat(cluster.first(new ServiceErrorCheck(), Severity.FAILURE).headline())
                .isEqualTo(WEB + " has failed on pvhp3 (node 3): status 401");
        assertThat(FakePreflight.forecast(cluster).readiness()).isEqualTo(Readiness.AT_RISK);

        cluster.set(3, "/ha/events", List.of(failure, event(HaFacts.Event.SERVICE_STARTED, 1000, WEB, "")));
        cluster.first(new RecentServiceFailureCheck(), Severity.WARNING);
        assertThat(FakePreflight.forecast(cluster).readiness()).isEqualTo(Readiness.READY);
    }
}
