package org.quorate.agent.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.Doctor;
import org.quorate.diagnosis.DoctorReport;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.UnknownReason;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.FixSteps;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.history.ClusterTimeline;

class SummaryTilesTest {
    private static final DoctorReport WELL =
            new DoctorReport(DoctorReport.Status.WELL, List.of(), List.of(), List.of());
    private static final DoctorReport WARNED = new DoctorReport(
            DoctorReport.Status.WARNING,
            List.of(new Finding(
                    "QR-X-001",
                    Severity.WARNING,
                    DoctorCheckStage.RISK,
                    0,
                    "It may fail",
                    List.of(),
                    "",
                    FixSteps.NONE,
                    "",
                    "",
                    List.of())),
            List.of(),
            List.of());

    private static SummaryTiles answers(DashboardClusterFixture fixture) {
        return page(fixture, WELL).answers();
    }

    private static DashboardViewModel page(DashboardClusterFixture fixture, DoctorReport report) {
        return DashboardViewModel.of(fixture.facts(), report, List.of());
    }

    private static String text(TileContent tileContent) {
        return (tileContent.level() + " " + tileContent.headline() + " | " + tileContent.detail()).strip();
    }

    @Test
    void aHealthyCluster() {
        SummaryTiles answers = answers(new DashboardClusterFixture(5));
        assertThat(text(answers.quorate())).isEqualTo("OK Yes | 5 of 5 votes; quorum needs 3.");
        assertThat(text(answers.members())).isEqualTo("OK All 5 nodes | n1, n2 and 3 more");
        assertThat(text(answers.links())).isEqualTo("OK None | 2 links between all nodes; round trips up to 0.3 ms.");
        assertThat(text(answers.next())).isEqualTo("OK No known risk | Quorum survives the loss of any 2 nodes.");
    }

    @Test
    void aNodeWithoutItsEngine() {
        DashboardClusterFixture fixture = new DashboardClusterFixture(3);
        fixture.withoutEngine.add(3L);
        SummaryTiles answers = answers(fixture);
        assertThat(text(answers.members())).isEqualTo("FAILURE 2 of 3 nodes | n3 is missing: corosync is not running.");
        assertThat(text(answers.links())).isEqualTo("FAILURE Links 0 and 1 to n3 are down |");
        assertThat(text(answers.next())).startsWith("WARNING Losing one more node means no quorum");
    }

    @Test
    void aNodeThatIsOffOnPurposeIsNoProblem() {
        DashboardClusterFixture fixture = new DashboardClusterFixture(3);
        fixture.withoutEngine.add(3L);
        fixture.silent.add(3L);
        fixture.markedOff.add("n3");
        List<Finding> notes = Doctor.examine(fixture.facts(), true).notes();
        SummaryTiles answers = page(fixture, new DoctorReport(DoctorReport.Status.WELL, List.of(), notes, List.of()))
                .answers();
        assertThat(text(answers.members())).endsWith("n3 is missing: it is off on purpose.");
        assertThat(List.of(answers.members(), answers.links(), answers.next()))
                .noneMatch(tile -> tile.level().isProblem());
    }

    @Test
    void theLastNodeIsNotBlamedForItsLinks() {
        DashboardClusterFixture fixture = new DashboardClusterFixture(3);
        fixture.withoutEngine.addAll(List.of(2L, 3L));
        assertThat(answers(fixture).links().headline()).isEqualTo("Links 0 and 1 to n2 and n3 are down");
    }

    @Test
    void whatIsNotKnownIsNeverWell() {
        DashboardClusterFixture fixture = new DashboardClusterFixture(3);
        fixture.withoutEngine.add(1L);
        fixture.silent.addAll(List.of(2L, 3L));
        SummaryTiles answers = answers(fixture);
        assertThat(List.of(answers.quorate(), answers.members(), answers.links(), answers.changed(), answers.next()))
                .allMatch(tileContent -> tileContent.level() == StatusLevel.UNKNOWN);
    }

    @Test
    void linksBetweenNodesThatTellNothingAreNotCalledGood() {
        DashboardClusterFixture fixture = new DashboardClusterFixture(3);
        fixture.silent.addAll(List.of(2L, 3L));
        assertThat(text(answers(fixture).links())).isEqualTo("UNKNOWN None known | No data for 2 of 6 links.");
    }

    @Test
    void aNodeThatIsCutOffDoesNotSpeakForTheOthers() {
        DashboardClusterFixture fixture = new DashboardClusterFixture(3);
        fixture.cutOff.add(1L);
        assertThat(text(answers(fixture).quorate())).startsWith("WARNING Yes, but not on n1");
        fixture.silent.addAll(List.of(2L, 3L));
        assertThat(text(answers(fixture).quorate()))
                .isEqualTo("FAILURE No, not here | 1 of 3 votes; quorum needs 2. No data from n2 and n3.");
        assertThat(text(answers(fixture).next()))
                .isEqualTo("FAILURE Quorum is already lost here | Regaining it needs 1 more vote.");
    }

    @Test
    void aLateAnswerOfCorosyncIsNoLossOfQuorum() {
        DashboardClusterFixture fixture = new DashboardClusterFixture(3);
        RespondingNode late = new RespondingNode(1, "n1", NodeFacts.unknown("n1", 0, UnknownReason.STARVED.text()));
        fixture.silent.add(1L);
        assertThat(text(QuorumTile.answer(new ClusterFacts(late, fixture.facts().answers(), null))))
                .startsWith("OK Yes |");

        fixture.silent.clear();
        fixture.withoutEngine.addAll(List.of(2L, 3L));
        assertThat(answers(fixture).next().headline()).isEqualTo("Quorum is already lost");
        fixture.unknown.put(NodeFacts.RING, UnknownReason.STARVED);
        assertThat(answers(fixture).next().headline()).isEqualTo("Quorum is already lost here");
    }

    @Test
    void nothingHasChangedOnlyIfEveryEventLogSaysSo() {
        DashboardClusterFixture fixture = new DashboardClusterFixture(3);
        var routine = List.of(new ClusterTimeline.Entry(0, Severity.NOTE, List.of(), "Routine.", false));
        Supplier<String> changed = () -> text(
                DashboardViewModel.of(fixture.facts(), WELL, routine).answers().changed());
        assertThat(changed.get()).startsWith("NOTE Nothing |");
        fixture.silent.add(3L);
        assertThat(changed.get()).startsWith("UNKNOWN Nothing known |");
    }

    @Test
    void twoPartsWithQuorumAreAFailure() {
        DashboardClusterFixture fixture = new DashboardClusterFixture(2);
        fixture.quorum = 1;
        fixture.cutOff.add(2L);
        assertThat(text(answers(fixture).quorate())).startsWith("FAILURE Split").contains("n2");
    }

    @Test
    void oneLinkDownLeavesALastOne() {
        DashboardClusterFixture fixture = new DashboardClusterFixture(3);
        fixture.echoes.put(List.of(1L, 2L, 1L), -1);
        fixture.echoes.put(List.of(2L, 3L, 0L), 40);
        SummaryTiles answers = answers(fixture);
        assertThat(text(answers.links()))
                .isEqualTo("WARNING Link 1 between n1 and n2 is down | Also: link 0 between n2 and n3 is lossy.");
        assertThat(text(answers.next())).startsWith("WARNING The last link between n1 and n2");
    }

    @Test
    void aFilterForEchoesIsNoLoss() {
        DashboardClusterFixture fixture = new DashboardClusterFixture(3);
        fixture.echoes.put(List.of(1L, 2L, 0L), 0);
        assertThat(answers(fixture).links().level()).isEqualTo(StatusLevel.OK);
        assertThat(LinkMatrix.all(fixture.facts())
                        .getFirst()
                        .rows()
                        .getFirst()
                        .get(1)
                        .lossPercent())
                .isEqualTo(-1);
    }

    @Test
    void aNodeWithManyVotesIsNamed() {
        DashboardClusterFixture fixture = new DashboardClusterFixture(3);
        fixture.votes.put(2L, 3L);
        fixture.quorum = 3;
        assertThat(answers(fixture).next().headline()).isEqualTo("Losing n2 means no quorum");
    }

    @Test
    void theDeviceCountsOnlyWhileItVotes() {
        DashboardClusterFixture fixture = new DashboardClusterFixture(2);
        fixture.deviceVotes = 1;
        fixture.flags.add("device_registered");
        assertThat(page(fixture, WARNED).answers().next().level()).isEqualTo(StatusLevel.WARNING);
        assertThat(Objects.requireNonNull(page(fixture, WARNED).votes())
                        .voters()
                        .getLast())
                .isEqualTo(new DashboardVoteSummary.Voter(
                        "QDevice", 1, false, "does not vote for this partition", StatusLevel.WARNING));
        fixture.flags.add("device_cast_vote");
        assertThat(text(answers(fixture).next()))
                .isEqualTo("OK No known risk | Quorum survives the loss of any 1 node.");
    }

    @Test
    void aDegradedMemberIsNamedWithItsFailedComponent() {
        DashboardClusterFixture fixture = new DashboardClusterFixture(3);
        fixture.mounts.put(2L, PmxcfsFacts.State.STALE);
        assertThat(text(answers(fixture).members()))
                .isEqualTo("WARNING All 3 nodes, 1 degraded | n2: /etc/pve is mounted, but pmxcfs has exited.");
    }

    @Test
    void anEventIsHighlightedOnlyWhileItIsNewAndTheClusterHasAProblem() {
        ClusterFacts facts = new DashboardClusterFixture(3).facts();
        BiFunction<DoctorReport, Long, String> changed = (report, ageMs) -> text(DashboardViewModel.of(
                        facts,
                        report,
                        List.of(new ClusterTimeline.Entry(
                                facts.nowMs() - ageMs, Severity.WARNING, List.of(), "It fell.")))
                .answers()
                .changed());
        assertThat(changed.apply(WARNED, 1000L)).isEqualTo("WARNING It fell. |");
        assertThat(changed.apply(WARNED, 3_600_000L)).isEqualTo("NOTE It fell. |");
        assertThat(changed.apply(WELL, 1000L)).isEqualTo("NOTE It fell. |");
    }
}
