package org.quorate.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;

/** An impostor on a node's port can send any facts. */
class UnprovenAnswersTest {
    private final FakeClusterFacts cluster = new FakeClusterFacts(3);

    @Test
    void theyCannotChooseALineOfEtcHosts() {
        cluster.all("/conf/resolved", Map.of("pvhp2", "10.77.0.2"))
                .set(2, "/conf/resolved/pvhp2", "203.0.113.6")
                .set(3, "/conf/resolved/pvhp2", "203.0.113.6");
        assertThat(cluster.report().findings().getFirst().command()).contains("203.0.113.6", "/etc/hosts");

        DoctorReport report = cluster.unproven(2).unproven(3).report();
        assertThat(report.findings()).isNotEmpty().allSatisfy(finding -> {
            assertThat(finding.command()).isEmpty();
            assertThat(finding.advice()).contains("unauthenticated answer of pvhp2 and pvhp3");
        });
        assertThat(report.unknown()).hasSize(2).allMatch(line -> line.contains("is genuine"));
    }

    @Test
    void theyDoNotCostTheCommandsThatRestOnProvenFacts() {
        DoctorReport report = cluster.set(1, "/tree/guests/old", 2).unproven(2).report();
        assertThat(report.findings().getFirst().command()).startsWith("find /etc/pve/nodes/old");
    }

    @Test
    void theyCannotGiveTheAllClear() {
        assertThat(Doctor.examine(cluster.facts(), true).findings()).isEmpty();
        assertThat(Doctor.examine(cluster.unproven(2).facts(), true).findings())
                .extracting(Finding::code)
                .containsExactly("QR-NODE-010");
    }

    @Test
    void aServiceThatHasAnsweredIsNotCalledStopped() {
        Finding finding =
                Doctor.examine(cluster.unproven(2).facts(), true).findings().getFirst();
        assertThat(finding.command()).isEmpty();
        assertThat(finding.advice()).startsWith("Log in on that node");
    }
}
