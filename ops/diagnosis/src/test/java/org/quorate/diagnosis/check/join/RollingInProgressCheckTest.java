package org.quorate.diagnosis.check.join;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.ClusterVerification;
import org.quorate.diagnosis.DoctorReport;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.fact.RollingFacts;
import org.quorate.diagnosis.finding.Finding;

class RollingInProgressCheckTest {
    static FakeClusterFacts at(String step, boolean paused, long leftMs) {
        FakeClusterFacts cluster = new FakeClusterFacts(3);
        String node = cluster.facts().answer(3).orElseThrow().name();
        return cluster.all(
                "/tree/rolling",
                new RollingFacts("reboot", paused, node, step, 2, 3, "why", FakeClusterFacts.NOW + leftMs));
    }

    @Test
    void theNodeThatRebootsIsNoFault() {
        DoctorReport report = at("reboot", false, 1000).out(3).silent(3).report();
        assertThat(report.findings()).isEmpty();
        assertThat(report.status()).isEqualTo(DoctorReport.Status.UNKNOWN);
        assertThat(report.notes()).extracting(Finding::code).contains("QR-JOIN-011");
        assertThat(at("reboot", false, 1000)
                        .down(3, 0)
                        .down(3, 1)
                        .silent(3)
                        .report()
                        .findings())
                .as("before its eviction")
                .isEmpty();
    }

    @Test
    void itExcusesNoOtherNodeAndNoOtherStep() {
        assertThat(at("reboot", false, 1000).out(2).silent(2).report().findings())
                .extracting(Finding::code)
                .containsExactly("QR-NODE-008");
        assertThat(at("drain", false, 1000).out(3).silent(3).report().findings())
                .isNotEmpty();
    }

    @Test
    void itDoesNotVerifyItsOwnNode() {
        assertThat(ClusterVerification.faults(
                        at("verify", false, 1000).noEngine(3).facts()))
                .anyMatch(fault -> fault.contains("(QR-"));
    }

    @Test
    void aCorosyncThatHangsOnAnotherNodeIsNamed() {
        assertThat(at("drain", false, 1000).out(2).late(2).report().findings())
                .extracting(Finding::code)
                .startsWith("QR-NODE-004");
    }
}
