package org.quorate.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.fact.Acknowledgement;
import org.quorate.diagnosis.finding.Acknowledgements;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.FixSteps;
import org.quorate.diagnosis.finding.Severity;

class AcknowledgementsTest {
    private static final String SLOW = "link 1 of pvhp2 (node 2) is slow";

    @Test
    void aWarningThatAnotherNodeHasAcknowledgedIsANote() {
        FakeClusterFacts cluster =
                new FakeClusterFacts(3).confAll("totem.crypto_hash", "none").confAll("totem.crypto_cipher", "none");
        Finding warning = cluster.report().findings().getFirst();

        DoctorReport report =
                cluster.set(3, "/acknowledged", List.of(of(warning))).report();

        assertThat(report.status()).isEqualTo(DoctorReport.Status.WELL);
        assertThat(report.notes().getFirst().headline()).isEqualTo(warning.headline());
        assertThat(report.notes().getFirst().evidence())
                .endsWith("acknowledged by ann on pvhp3 at 2027-01-15 08:00 UTC: a?lab");
        assertThat(cluster.unproven(3).report().status()).isEqualTo(DoctorReport.Status.WARNING);
    }

    @Test
    void agesAndNoiseDoNotMakeANewProblem() {
        Finding accepted = warning(SLOW, "1900 ms since 14:02:11, 3 min ago", "down for 12 s", "a second path");

        assertThat(covers(accepted, warning(SLOW, "down for 4 days", "2 s since Friday 14:02:12, 4 days ago")))
                .isTrue();
    }

    @Test
    void aNewOrWorseProblemIsNotCovered() {
        Finding accepted = warning(SLOW, "12 ms to 10.0.0.1", "800 MiB are free");

        assertThat(List.of(
                        warning(SLOW.replace("link 1", "link 0"), "12 ms to 10.0.0.1"),
                        warning(SLOW, "12 ms to 10.0.0.1", "12 ms to 10.0.0.3"),
                        warning(SLOW, "19 ms to 10.0.0.1"),
                        warning(SLOW, "12 s to 10.0.0.1"),
                        warning(SLOW, "500 MiB are free"),
                        finding(Severity.FAILURE, DoctorCheckStage.RISK, 2, SLOW),
                        finding(Severity.WARNING, DoctorCheckStage.RISK, 3, SLOW)))
                .noneMatch(now -> covers(accepted, now));
    }

    @Test
    void aPastEventIsCoveredInAnyTimeZoneButTheNextOneIsNot() {
        Finding accepted = reset("14:02:11, 3 min ago");

        assertThat(covers(accepted, reset("Friday 19:47:11, 9 h ago"))).isTrue();
        assertThat(covers(accepted, reset("15:10:40, 3 min ago"))).isFalse();
    }

    @Test
    void aNodeThatCannotBeQueriedIsCoveredWhateverTheError() {
        FakeClusterFacts cluster = new FakeClusterFacts(3).silent(3);
        cluster.set(
                2,
                "/acknowledged",
                List.of(new Acknowledgement(
                        Acknowledgements.NODE_NOT_QUERIED, 3, "", List.of("refused"), "ann", 0, "")));
        Acknowledgements acknowledgements = Acknowledgements.of(cluster.facts());

        assertThat(acknowledgements.covers(Acknowledgements.NODE_NOT_QUERIED, 3))
                .isTrue();
        assertThat(acknowledgements.covers(Acknowledgements.NODE_NOT_QUERIED, 2))
                .isFalse();
        assertThat(Doctor.examine(cluster.facts(), true).status()).isEqualTo(DoctorReport.Status.WELL);
    }

    private static boolean covers(Finding accepted, Finding now) {
        return Acknowledgements.of(new FakeClusterFacts(1)
                        .set(1, "/acknowledged", List.of(of(accepted)))
                        .facts())
                .covering(now)
                .isPresent();
    }

    private static Acknowledgement of(Finding finding) {
        return new Acknowledgement(
                finding.code(),
                finding.node(),
                finding.headline(),
                finding.evidence(),
                "ann",
                FakeClusterFacts.NOW,
                "a\nlab");
    }

    private static Finding warning(String headline, String... evidence) {
        return finding(Severity.WARNING, DoctorCheckStage.RISK, 2, headline, evidence);
    }

    private static Finding reset(String when) {
        return finding(Severity.WARNING, DoctorCheckStage.PAST, 2, "pvhp2 was reset", "at " + when);
    }

    private static Finding finding(
            Severity severity, DoctorCheckStage stage, long node, String headline, String... evidence) {
        return new Finding(
                "QR-LINK-007",
                severity,
                stage,
                node,
                headline,
                List.of(evidence),
                "",
                FixSteps.NONE,
                "",
                "",
                List.of());
    }
}
