package org.quorate.management.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.management.simulation.OperationScenarios.add;
import static org.quorate.management.simulation.OperationScenarios.after;
import static org.quorate.management.simulation.OperationScenarios.withMachine;

import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.management.OperatorConsole;
import org.quorate.management.change.NodeRemoval;
import org.quorate.management.host.CorosyncConfTransaction;
import org.quorate.management.host.EtcPve;

/** A node gains and loses votes without a moment in which a partition could cause a split brain. */
class VoteChangeTest {
    static List<OperationScenario> scenarios() {
        return OperationScenarios.voteChanges();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("scenarios")
    void cannotSplitAtAnyStep(OperationScenario scenario) {
        new FaultSweep(scenario).runUndisturbed();
    }

    @Tag("soak")
    @ParameterizedTest(name = "{0}")
    @MethodSource("scenarios")
    void survivesEveryFault(OperationScenario scenario) {
        OperationFaultsTest.assertSurvives(scenario, EnumSet.allOf(InjectedFault.class), _ -> true);
    }

    @Test
    void twoNodeAdmitsASecondNodeButNoThird() {
        FakeCluster one = after(OperationScenarios.firstMachine(), OperationScenarios.create(), enable("two_node"));
        FakeCluster two = after(withMachine(one, "b", "b", 2), add("b"));
        assertThat(two.node("a").confOnDisk().allVotes()).isEqualTo(2);
        assertRefused(withMachine(two, "c", "c", 3), "c", "two_node");
    }

    @Test
    void waitForAllRefusesAJoinThatWouldInterruptQuorum() {
        FakeCluster cluster =
                after(OperationScenarios.firstMachine(), OperationScenarios.create(), enable("wait_for_all"));
        cluster = after(withMachine(cluster, "b", "b", 2), add("b"));
        cluster = after(withMachine(cluster, "c", "c", 3), add("c"));
        cluster = withMachine(cluster, "d", "d", 4);
        cluster.node("c").switchOff();
        assertRefused(cluster, "d", "wait_for_all");
    }

    @Test
    void anAbsentNodeWithManyVotesIsRemovedOnlyIfDeclaredOff() {
        FakeCluster cluster =
                OperationScenarios.switchedOff(scenarios().getLast().start(), "d");
        FakeNode member = cluster.node("a");
        assertThat(member.run((managedHost, operator) -> new NodeRemoval(managedHost).run("d", operator)))
                .isFalse();
        assertThat(cluster.transcript).anyMatch(line -> line.contains("has 2 votes and is offline"));
        assertThat(member.confOnDisk().allVotes()).isEqualTo(5);

        OperatorConsole agreeing = new OperatorConsole() {
            @Override
            public void print(String line) {
                cluster.transcript.add(line);
            }

            @Override
            public void warn(String line) {
                print(line);
            }

            @Override
            public boolean confirms(String question) {
                return question.contains("switched off");
            }
        };
        assertThat(member.run((managedHost, _) -> new NodeRemoval(managedHost).run("d", agreeing)))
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

    private static OperationScenario.Operation enable(String option) {
        return OperationScenarios.on("a", (managedHost, operator) -> {
            try (CorosyncConfTransaction change = CorosyncConfTransaction.begin(managedHost, operator)) {
                change.publish(conf -> conf.root().sections("quorum").getFirst().set(option, "1"));
            }
        });
    }
}
