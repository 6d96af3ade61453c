package org.quorate.agent.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.Report;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.Tree;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.history.Story;

class FiveAnswersTest {
    private static final Report WELL = new Report(Report.Status.WELL, List.of(), List.of(), List.of());

    private static FiveAnswers answers(Scene scene) {
        return FiveAnswers.of(scene.facts(), WELL, List.of());
    }

    private static String text(Verdict verdict) {
        return (verdict.level() + " " + verdict.headline() + " | " + verdict.detail()).strip();
    }

    @Test
    void aHealthyCluster() {
        FiveAnswers answers = answers(new Scene(5));
        assertThat(text(answers.quorate())).isEqualTo("OK Yes | 5 of 5 votes; quorum needs 3.");
        assertThat(text(answers.members())).isEqualTo("OK All 5 nodes | n1, n2 and 3 more");
        assertThat(text(answers.links())).isEqualTo("OK None | 2 links between all nodes; round trips up to 0.3 ms.");
        assertThat(text(answers.next())).isEqualTo("OK No known risk | Quorum survives the loss of any 2 nodes.");
    }

    @Test
    void aNodeWithoutItsEngine() {
        Scene scene = new Scene(3);
        scene.withoutEngine.add(3L);
        FiveAnswers answers = answers(scene);
        assertThat(text(answers.members())).isEqualTo("FAILURE 2 of 3 nodes | n3 is missing: corosync is not running.");
        assertThat(text(answers.links())).isEqualTo("FAILURE Links 0 and 1 to n3 are down |");
        assertThat(text(answers.next())).startsWith("WARNING Losing one more node means no quorum");
    }

    @Test
    void theLastNodeIsNotBlamedForItsLinks() {
        Scene scene = new Scene(3);
        scene.withoutEngine.addAll(List.of(2L, 3L));
        assertThat(answers(scene).links().headline()).isEqualTo("Links 0 and 1 to n2 and n3 are down");
    }

    @Test
    void whatIsNotKnownIsNeverWell() {
        Scene scene = new Scene(3);
        scene.withoutEngine.add(1L);
        scene.silent.addAll(List.of(2L, 3L));
        FiveAnswers answers = answers(scene);
        assertThat(List.of(answers.quorate(), answers.members(), answers.links(), answers.changed(), answers.next()))
                .allMatch(verdict -> verdict.level() == Level.UNKNOWN);
    }

    @Test
    void linksBetweenNodesThatTellNothingAreNotCalledGood() {
        Scene scene = new Scene(3);
        scene.silent.addAll(List.of(2L, 3L));
        assertThat(text(answers(scene).links())).isEqualTo("UNKNOWN None known | No data for 2 of 6 links.");
    }

    @Test
    void aNodeThatIsCutOffDoesNotSpeakForTheOthers() {
        Scene scene = new Scene(3);
        scene.cutOff.add(1L);
        assertThat(text(answers(scene).quorate())).startsWith("WARNING Yes, but not on n1");
        scene.silent.addAll(List.of(2L, 3L));
        assertThat(text(answers(scene).quorate()))
                .isEqualTo("FAILURE No, not here | 1 of 3 votes; quorum needs 2. No data from n2 and n3.");
        assertThat(text(answers(scene).next()))
                .isEqualTo("FAILURE Quorum is already lost | Regaining it needs 1 more vote.");
    }

    @Test
    void twoPartsWithQuorumAreAFailure() {
        Scene scene = new Scene(2);
        scene.quorum = 1;
        scene.cutOff.add(2L);
        assertThat(text(answers(scene).quorate())).startsWith("FAILURE Split").contains("n2");
    }

    @Test
    void oneLinkDownLeavesALastOne() {
        Scene scene = new Scene(3);
        scene.echoes.put(List.of(1L, 2L, 1L), -1);
        scene.echoes.put(List.of(2L, 3L, 0L), 40);
        FiveAnswers answers = answers(scene);
        assertThat(text(answers.links()))
                .isEqualTo("WARNING Link 1 between n1 and n2 is down | Also: link 0 between n2 and n3 is lossy.");
        assertThat(text(answers.next())).startsWith("WARNING The last link between n1 and n2");
    }

    @Test
    void aFilterForEchoesIsNoLoss() {
        Scene scene = new Scene(3);
        scene.echoes.put(List.of(1L, 2L, 0L), 0);
        assertThat(answers(scene).links().level()).isEqualTo(Level.OK);
        assertThat(LinkMatrix.all(scene.facts())
                        .getFirst()
                        .rows()
                        .getFirst()
                        .get(1)
                        .lossPercent())
                .isEqualTo(-1);
    }

    @Test
    void aNodeWithManyVotesIsNamed() {
        Scene scene = new Scene(3);
        scene.votes.put(2L, 3L);
        scene.quorum = 3;
        assertThat(answers(scene).next().headline()).isEqualTo("Losing n2 means no quorum");
    }

    @Test
    void theDeviceCountsOnlyWhileItVotes() {
        Scene scene = new Scene(2);
        scene.deviceVotes = 1;
        scene.flags.add("device_registered");
        assertThat(answers(scene).next().level()).isEqualTo(Level.WARNING);
        assertThat(Objects.requireNonNull(Ballot.of(scene.facts())).voters().getLast())
                .isEqualTo(new Ballot.Voter("QDevice", 1, false, "does not vote for this partition"));
        scene.flags.add("device_cast_vote");
        assertThat(text(answers(scene).next())).isEqualTo("OK No known risk | Quorum survives the loss of any 1 node.");
    }

    @Test
    void aRedCrossSaysWhichPartHasFailedAndWhatToDo() {
        Scene scene = new Scene(3);
        scene.mounts.put(2L, Tree.State.STALE);
        assertThat(text(answers(scene).members()))
                .isEqualTo("WARNING All 3 nodes, 1 degraded | n2: /etc/pve is mounted, but pmxcfs has exited.");
        NodeCard alone = NodeCard.all(scene.facts(), WELL).get(1);
        assertThat(alone.parts())
                .extracting(NodeCard.Part::level)
                .containsExactly(Level.OK, Level.OK, Level.OK, Level.FAILURE);
        assertThat(alone.step()).isEqualTo("Restart pve-cluster on that node.");

        Finding cause = new Finding(
                "QR-X-001",
                Severity.FAILURE,
                Stage.SERVICE,
                2,
                "It has crashed",
                List.of(),
                "Start it.",
                "ssh n2 start");
        Report report = new Report(Report.Status.FAILURE, List.of(cause), List.of(), List.of());
        assertThat(NodeCard.all(scene.facts(), report))
                .extracting(NodeCard::command)
                .containsExactly("", "ssh n2 start", "");
    }

    @Test
    void oldNewsIsNoLongerBad() {
        ClusterFacts facts = new Scene(3).facts();
        LongFunction<Verdict> changed = ageMs -> FiveAnswers.of(
                        facts,
                        WELL,
                        List.of(new Story.Entry(facts.nowMs() - ageMs, Severity.WARNING, List.of(), "It fell.")))
                .changed();
        assertThat(text(changed.apply(1000))).isEqualTo("WARNING It fell. |");
        assertThat(text(changed.apply(3_600_000))).isEqualTo("NOTE It fell. |");
    }
}
