package org.quorate.agent.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.agent.FakeHaFacts;
import org.quorate.diagnosis.DoctorReport;
import org.quorate.diagnosis.DoctorReport.Status;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.RollingFacts;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.FixSteps;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.history.ClusterTimeline.Entry;

class DashboardViewModelTest {
    private final DashboardClusterFixture cluster = new DashboardClusterFixture(3);

    private DashboardViewModel page(Status status, List<Finding> findings, List<Finding> notes) {
        return DashboardViewModel.of(cluster.facts(), new DoctorReport(status, findings, notes, List.of()), List.of());
    }

    private DashboardViewModel page(Status status, Finding... findings) {
        return page(status, List.of(findings), List.of());
    }

    private static Finding finding(Severity severity, long node) {
        return new Finding(
                "QR-X-001",
                severity,
                DoctorCheckStage.SERVICE,
                node,
                "It fails",
                List.of(),
                "Fix it.",
                FixSteps.NONE,
                "fix",
                "nothing",
                List.of());
    }

    @Test
    void aFailureThatTheDoctorHasOverlookedBecomesAFinding() {
        cluster.mounts.put(2L, PmxcfsFacts.State.STALE);
        DashboardViewModel page = page(Status.WELL);
        assertThat(page.verdict()).isEqualTo("1 failure.");
        assertThat(page.findings().getFirst().headline()).isEqualTo("n2: /etc/pve is mounted, but pmxcfs has exited");
        assertThat(page(Status.WARNING, finding(Severity.WARNING, 2)).verdict()).isEqualTo("1 failure and 1 warning.");
    }

    @Test
    void aRollingOperationWithADamagedFileHasNoPosition() {
        RollingFacts damaged = new RollingFacts("operation", true, "", "", 0, 0, "damaged", 0);
        assertThat(RollingBanner.of(damaged, 0, new Verdict(StatusLevel.WARNING, List.of(), List.of())))
                .isEqualTo(new RollingBanner(StatusLevel.WARNING, "A rolling operation is paused", "damaged", 0, 0));
    }

    @Test
    void aNodeThatIsStartingIsNeitherHealthyNorFailed() {
        cluster.mounts.put(2L, PmxcfsFacts.State.NOT_MOUNTED);
        DashboardViewModel page = page(Status.UNKNOWN);
        assertThat(page.verdict()).startsWith("Health is not verified");
        assertThat(page.nodes().get(1).level()).isEqualTo(StatusLevel.UNKNOWN);
        assertThat(page.answers().members().detail()).isEqualTo("Not verified: n2.");
        assertThat(page.unknown()).containsExactly("the state of n2: /etc/pve is not mounted");
    }

    @Test
    void anAcknowledgedWarningColorsNothing() {
        cluster.echoes.put(List.of(1L, 2L, 1L), -1);
        assertThat(page(Status.WELL).status()).isEqualTo(StatusLevel.WARNING);
        DashboardViewModel page = page(Status.WELL, List.of(), List.of(finding(Severity.NOTE, 2)));
        assertThat(page.status()).isEqualTo(StatusLevel.OK);
        assertThat(List.of(
                        page.answers().links().level(),
                        page.answers().next().level(),
                        page.links().get(1).rows().getFirst().get(1).level()))
                .containsOnly(StatusLevel.NOTE);
    }

    @Test
    void theLastChangeAndTheIncidentLeaveOutRoutineAndEarlierEvents() {
        DashboardViewModel page = DashboardViewModel.of(
                cluster.facts(),
                new DoctorReport(Status.WELL, List.of(), List.of(), List.of()),
                List.of(
                        new Entry(1_000_000, Severity.FAILURE, List.of(), "earlier"),
                        new Entry(4_900_000, Severity.WARNING, List.of(), "first sign", false),
                        new Entry(5_000_000, Severity.WARNING, List.of(), "repeated", true, 9, 6_000_000),
                        new Entry(6_100_000, Severity.NOTE, List.of(), "recovered"),
                        new Entry(6_200_000, Severity.NOTE, List.of(), "routine", false)));
        assertThat(page.answers().changed().headline()).isEqualTo("recovered");
        assertThat(page.incident()).isEqualTo(new Incident(4_900_000, 6_100_000));
    }

    @Test
    void harmlessEventsAreAnIncidentOnlyWhileThereIsAProblem() {
        List<Entry> story = List.of(new Entry(1000, Severity.NOTE, List.of(), "stopped"));
        assertThat(Incident.of(story, StatusLevel.OK)).isEmpty();
        assertThat(Incident.of(story, StatusLevel.FAILURE)).contains(new Incident(1000, 1000));
    }

    @Test
    void theSameFixIsShownOnce() {
        DashboardViewModel page = page(Status.FAILURE, finding(Severity.FAILURE, 2), finding(Severity.FAILURE, 3));
        assertThat(page.findings()).extracting(ShownFinding::command).containsExactly("fix", "");
        assertThat(page.findings()).extracting(ShownFinding::risk).containsExactly("nothing", "");
        assertThat(page.findings().getLast().sameFixAs())
                .isEqualTo(page.nodes().get(1).firstFinding());
    }

    @Test
    void anIsolatedNodeBlamesNoOtherAndOffersNoWayToQuorum() {
        cluster.cutOff.add(1L);
        assertThat(page(Status.WELL).expectedVotesWithheld()).startsWith("Other nodes have quorum.");
        cluster.silent.addAll(List.of(2L, 3L));
        DashboardViewModel page = page(Status.FAILURE, finding(Severity.FAILURE, 1));
        assertThat(page.expectedVotesWithheld()).contains("may itself be the broken one");
        assertThat(page.answers().members().headline()).isEqualTo("Only this node");
        assertThat(page.nodes())
                .extracting(NodeStatusCard::level)
                .containsExactly(StatusLevel.FAILURE, StatusLevel.UNKNOWN, StatusLevel.UNKNOWN);
    }

    @Test
    void theExpectedVotesAreOfferedIfTheOtherNodesReportThatCorosyncIsStopped() {
        cluster.withoutEngine.addAll(List.of(2L, 3L));
        assertThat(page(Status.WELL).expectedVotesWithheld()).isEmpty();
    }

    @Test
    void theViewWithoutALoginShowsAFailureButNeitherItsCauseNorVersions() {
        DashboardClusterFixture three = new DashboardClusterFixture(3);
        three.ha = new FakeHaFacts(System.currentTimeMillis(), "n").facts();
        DashboardViewModel healthy = DashboardViewModel.ofHealth(three.facts());
        assertThat(healthy.status()).isEqualTo(StatusLevel.OK);
        assertThat(healthy.verdict()).contains("The other checks need a login");
        assertThat(healthy.answers().services())
                .extracting(TileContent::headline)
                .isEqualTo("The service is running");
        assertThat(healthy.nodes()).allMatch(node -> node.versions().isEmpty());
        assertThat(healthy.failover()).isNull();

        three.withoutEngine.add(3L);
        DashboardViewModel failed = DashboardViewModel.ofHealth(three.facts());
        assertThat(failed.status()).isEqualTo(StatusLevel.FAILURE);
        assertThat(failed.answers().members().headline()).isEqualTo("2 of 3 nodes");
        assertThat(failed.findings()).singleElement().satisfies(finding -> {
            assertThat(finding.code()).isEmpty();
            assertThat(finding.evidence()).containsExactly("Log in to see the cause.");
        });
    }
}
