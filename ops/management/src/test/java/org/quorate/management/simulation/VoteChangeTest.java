package org.quorate.management.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.management.simulation.Scenarios.add;
import static org.quorate.management.simulation.Scenarios.after;
import static org.quorate.management.simulation.Scenarios.withMachine;

import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.management.Operator;
import org.quorate.management.change.Removal;
import org.quorate.management.host.ConfChange;
import org.quorate.management.host.EtcPve;

/** A node gains and loses votes without a moment in which a partition could cause a split brain. */
class VoteChangeTest {
    static List<Scenario> scenarios() {
        return Scenarios.voteChanges();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("scenarios")
    void cannotSplitAtAnyStep(Scenario scenario) {
        new FaultSweep(scenario).runUndisturbed();
    }

    @Tag("soak")
    @ParameterizedTest(name = "{0}")
    @MethodSource("scenarios")
    void survivesEveryFault(Scenario scenario) {
        OperationFaultsTest.assertSurvives(scenario, EnumSet.allOf(Fault.class));
    }

    @Test
    void twoNodeAdmitsASecondNodeButNoThird() {
        FakeCluster one = after(Scenarios.firstMachine(), Scenarios.create(), enable("two_node"));
        FakeCluster two = after(withMachine(one, "b", "b", 2), add("b"));
        assertThat(two.node("a").confOnDisk().allVotes()).isEqualTo(2);
        assertRefused(withMachine(two, "c", "c", 3), "c", "two_node");
    }

    @Test
    void waitForAllRefusesAJoinThatWouldInterruptQuorum() {
        FakeCluster cluster = after(Scenarios.firstMachine(), Scenarios.create(), enable("wait_for_all"));
        cluster = after(withMachine(cluster, "b", "b", 2), add("b"));
        cluster = after(withMachine(cluster, "c", "c", 3), add("c"));
        cluster = withMachine(cluster, "d", "d", 4);
        cluster.node("c").switchOff();
        assertRefused(cluster, "d", "wait_for_all");
    }

    @Test
    void anAbsentNodeWithManyVotesIsRemovedOnlyIfDeclaredOff() {
        FakeCluster cluster = Scenarios.switchedOff(scenarios().getLast().start(), "d");
        FakeNode member = cluster.node("a");
        assertThat(member.run((machine, operator) -> new Removal(machine).run("d", operator)))
                .isFalse();
        assertThat(cluster.transcript).anyMatch(line -> line.contains("has 2 votes and is offline"));
        assertThat(member.confOnDisk().allVotes()).isEqualTo(5);

        Operator agreeing = new Operator() {
            @Override
            public void tell(String line) {
                cluster.transcript.add(line);
            }

            @Override
            public void warn(String line) {
                tell(line);
            }

            @Override
            public boolean confirms(String question) {
                return question.contains("switched off");
            }
        };
        assertThat(member.run((machine, _) -> new Removal(machine).run("d", agreeing)))
                .isTrue();
        assertThat(member.confOnDisk().allVotes()).isEqualTo(3);
    }

    private static void assertRefused(FakeCluster cluster, String joiner, String reason) {
        String before = cluster.node("a").files.content(EtcPve.COROSYNC_CONF);
        assertThat(add(joiner).run(cluster)).isFalse();
        assertThat(cluster.transcript).anyMatch(line -> line.contains(reason));
        assertThat(cluster.node("a").files.content(EtcPve.COROSYNC_CONF)).isEqualTo(before);
        assertThat(cluster.node("a").pmxcfs.isWritable()).isTrue();
    }

    private static Scenario.Operation enable(String option) {
        return Scenarios.on("a", (machine, operator) -> {
            try (ConfChange change = ConfChange.begin(machine, operator)) {
                change.publish(conf -> conf.root().sections("quorum").getFirst().set(option, "1"));
            }
        });
    }
}
