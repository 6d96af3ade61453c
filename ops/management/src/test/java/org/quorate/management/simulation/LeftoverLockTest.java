package org.quorate.management.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.management.simulation.OperationScenarios.add;
import static org.quorate.management.simulation.OperationScenarios.after;
import static org.quorate.management.simulation.OperationScenarios.withMachine;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.management.join.JoinServer;

/** One join does not leave the lock of corosync.conf behind, for whose expiry the next one would have to wait. */
class LeftoverLockTest {
    private static final String LOCK = "/etc/pve/priv/lock/file-corosync_conf";
    private static final FakeCluster START = withMachine(
            withMachine(after(OperationScenarios.firstMachine(), OperationScenarios.create()), "b", "b", 2),
            "c",
            "c",
            3);

    @ParameterizedTest
    @EnumSource(names = {"ERROR", "KILL"})
    void anInterruptedReleaseDoesNotHoldUpTheNextJoin(InjectedFault fault) {
        FaultPlan recording = new FaultPlan();
        assertThat(add("b").run(start(recording))).isTrue();
        List<Integer> releases = IntStream.range(0, recording.steps.size())
                .filter(index -> recording.steps.get(index).description().endsWith(" delete(" + LOCK + ')'))
                .boxed()
                .toList();
        assertThat(releases).as("the member's release, and the new node's").hasSize(2);

        for (int index : releases) {
            FakeCluster cluster = start(new FaultPlan(index, fault, ""));
            boolean _ = add("b").run(cluster);
            cluster.plan = null;
            cluster.changes++;
            cluster.advance(Duration.ofSeconds(2));

            assertThat(cluster.node("a").pmxcfs.tree().entries())
                    .as("%s", cluster.transcript)
                    .doesNotContainKey(LOCK);
        }
    }

    @Test
    void aNodeThatWaitsForItsTurnDoesNotTouchTheLock() {
        FakeCluster cluster = START.copy();
        assertThat(OperationScenarios.write("a", "priv/joining", "b 1 root@pam attempt\n")
                        .run(cluster))
                .isTrue();
        FaultPlan recording = new FaultPlan();
        cluster.plan = recording;

        assertThat(cluster.node("a")
                        .run((managedHost, operator) -> new JoinServer(managedHost, operator)
                                .admit(OperationScenarios.given("node", "c", "attempt", "second"), "root@pam")))
                .isFalse();

        assertThat(cluster.transcript).anyMatch(line -> line.contains("node 'b' is joining"));
        assertThat(recording.steps).noneMatch(step -> step.description().contains(LOCK));
    }

    /** A reload takes a little more than a second on real nodes, and the clock here has only whole seconds. */
    private static FakeCluster start(FaultPlan plan) {
        FakeCluster cluster = START.copy();
        cluster.ringDelay = Duration.ofSeconds(1);
        cluster.plan = plan;
        return cluster;
    }
}
