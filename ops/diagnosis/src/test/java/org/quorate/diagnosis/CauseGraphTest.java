package org.quorate.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.FixStep;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Systemctl;

class CauseGraphTest {
    private static final ClusterFacts HEALTHY = new FakeClusterFacts(3).facts();

    /** A line for each finding, with the headlines of its symptoms. */
    private static List<String> folded(ClusterFacts cluster, Consumer<DoctorCheckContext> observe) {
        HealthCheck check = new HealthCheck("QR-TEST-001", DoctorCheckStage.SYMPTOM, "", "") {
            @Override
            public void examine(DoctorCheckContext exam) {
                observe.accept(exam);
            }
        };
        return run(List.of(check), cluster).findings().stream()
                .map(finding -> finding.severity() + " " + finding.headline()
                        + finding.symptoms().stream()
                                .map(Finding.Symptom::headline)
                                .toList())
                .toList();
    }

    private static DoctorCheckContext.Result run(List<HealthCheck> checks, ClusterFacts cluster) {
        return DoctorCheckContext.run(checks, cluster, true, ZoneOffset.UTC);
    }

    @Test
    void theOrderOfTheChecksChangesNoReport() {
        long seed = Long.getLong("quorate.seed", 1);
        Random random = new Random(seed);
        List<HealthCheck> shuffled = new ArrayList<>(Doctor.checks());
        assertThat(Recordings.ALL).hasSizeGreaterThan(70).allSatisfy((name, cluster) -> {
            Collections.shuffle(shuffled, random);
            assertThat(List.of(run(shuffled, cluster), run(shuffled.reversed(), cluster)))
                    .as("%s with the seed %d", name, seed)
                    .containsOnly(run(Doctor.checks(), cluster));
        });
    }

    @Test
    void aCauseTakesTheSymptomsThatItCanReachAndTheirSeverity() {
        assertThat(folded(HEALTHY, exam -> {
                    exam.report(Severity.FAILURE, 2, "lrm 2").about(Part.HA_LRM.of(2));
                    exam.report(Severity.WARNING, 3, "lrm 3").about(Part.HA_LRM.of(3));
                    exam.report(Severity.WARNING, 2, "guess").infers(Part.HA_GUARD.of(2));
                    exam.report(Severity.WARNING, 2, "watchdog").explains(Part.HA_WATCHDOG.of(2));
                    exam.report(Severity.NOTE, 3, "note").explains(Part.HA_WATCHDOG.of(3));
                }))
                .containsExactly("FAILURE watchdog[lrm 2]", "WARNING lrm 3[]", "NOTE note[]");
    }

    @Test
    void aFixThatThrowsIsWithheldAndItsFindingIsShown() {
        List<String> units = new ArrayList<>(List.of("corosync"));
        // A view of a list that has changed since throws at each access.
        List<String> unreadable = units.subList(0, 1);
        units.clear();
        HealthCheck check = new HealthCheck("QR-TEST-001", DoctorCheckStage.SYMPTOM, "", "") {
            @Override
            public void examine(DoctorCheckContext exam) {
                exam.report(Severity.FAILURE, 2, "a fault")
                        .suggestFix("Restart it.", new FixStep.OfUnits(Systemctl.RESTART, unreadable, ""));
            }
        };
        DoctorCheckContext.Result result = run(List.of(check), HEALTHY);
        assertThat(result.findings()).singleElement().satisfies(finding -> {
            assertThat(finding.headline()).isEqualTo("a fault");
            assertThat(finding.command()).isEmpty();
        });
        assertThat(result.failures()).singleElement().asString().startsWith("the check QR-TEST-001 has failed: ");
    }

    @Test
    void onlyAllLinksTogetherExplainAnAbsence() {
        ClusterFacts cluster = new FakeClusterFacts(3).out(3).facts();
        Consumer<DoctorCheckContext> oneLink = exam -> {
            exam.report(Severity.FAILURE, 3, "absent").about(Part.MEMBERSHIP.of(3));
            exam.report(Severity.FAILURE, 3, "cable").explains(AffectedComponent.link(3, 0));
        };

        assertThat(folded(cluster, oneLink)).containsExactly("FAILURE cable[]", "FAILURE absent[]");
        assertThat(folded(
                        cluster,
                        oneLink.andThen(exam ->
                                exam.report(Severity.FAILURE, 1, "route").explains(AffectedComponent.path(1, 3, 1)))))
                .containsExactly("FAILURE cable[absent]", "FAILURE route[]");
    }

    @Test
    void aCircleHidesNothing() {
        assertThat(folded(HEALTHY, exam -> {
                    exam.dependency(AffectedComponent.haService("a"), AffectedComponent.haService("b"));
                    exam.dependency(AffectedComponent.haService("b"), AffectedComponent.haService("a"));
                    Stream.of("a", "b")
                            .forEach(sid ->
                                    exam.report(Severity.FAILURE, 0, sid).about(AffectedComponent.haService(sid)));
                }))
                .containsExactly("FAILURE a[]", "FAILURE b[]");
    }

    @Test
    void aStoppedNodeDoesNotHideADeadLinkBetweenTheOthers() {
        ClusterFacts cluster = new FakeClusterFacts(3).noEngine(3).down(2, 1).facts();
        DoctorReport report = Doctor.examine(cluster, false);

        assertThat(report.findings())
                .extracting(Finding::headline)
                .startsWith(
                        "corosync is not running on pvhp3 (node 3)",
                        "link 1 between pvhp2 (node 2) and pvhp1 (node 1) is down");
        assertThat(new DoctorReportFormatter(false).of(cluster, report, false))
                .contains("so:  pvhp3 (node 3) is not a member of the cluster");
        assertThat(DiagnosisJson.report(report)
                        .at("/findings/0/symptoms/0/code")
                        .asText())
                .isEqualTo("QR-HEALTH-001");
    }
}
