package org.quorate.ha.crm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.ha.fake.FakeCluster;
import org.quorate.ha.store.PveStore;

/** A replicated guest runs on n1. Without replicas, n2 would be the first choice. */
final class ReplicaChoiceTest {
    private static final String GUEST = "vm:100";

    private final FakeCluster cluster = FakeCluster.safe(3);

    @BeforeEach
    void start() {
        cluster.add(GUEST, "n1");
        cluster.run(100);
    }

    private void observe(String home, String onN2, String onN3) {
        cluster.write(
                PveStore.OBJECTIONS,
                "replica %1$s %2$s n2 %3$s\nreplica %1$s %2$s n3 %4$s\n".formatted(GUEST, home, onN2, onN3));
    }

    private String nodeAfterTheLoss() {
        cluster.node("n1").powerOff();
        cluster.run(300);
        assertThat(cluster.doubleRuns).isEmpty();
        return String.join(",", cluster.runningOn(GUEST));
    }

    @ParameterizedTest
    @CsvSource({
        "n1, 5000, 9000, n3",
        "n1, 9000, 5000, n2",
        "n1, 8990, 9000, n2",
        "n1, 9000 it is overdue, 5000, n3",
        "n1, 0 it is missing, 5000 it is overdue, ''",
        "n9, 0 it is missing, 5000 it is overdue, n2",
        "n1, unreadable, 5000 it is overdue, n2"
    })
    void aRecoveryTakesTheFreshestReplicaAndNoneThatIsKnownToBeWrong(
            String home, String onN2, String onN3, String node) {
        observe(home, onN2, onN3);
        assertThat(nodeAfterTheLoss()).isEqualTo(node);
    }

    @Test
    void newerDataOutranksAPriority() {
        cluster.write("ha/rules.cfg", "node-affinity: a\n\tnodes n1:3,n2:2,n3:1\n\tresources " + GUEST + "\n");
        cluster.write("ha/resources.cfg", "vm: 100\n\tfailback 0\n");
        observe("n1", "5000", "9000");
        assertThat(nodeAfterTheLoss()).isEqualTo("n3");
    }

    @Test
    void theOperatorsWordStartsItOnTheNewerOfTwoOldReplicas() {
        observe("n1", "1000 it is overdue", "5000 it is overdue");
        assertThat(nodeAfterTheLoss()).isEmpty();
        assertThat(Objects.requireNonNull(cluster.status().services.get(GUEST)).hold)
                .isEqualTo("it is overdue");
        cluster.store().queueCommand("accept-stale " + GUEST);
        cluster.run(30);
        assertThat(cluster.runningOn(GUEST)).containsExactly("n3");
    }

    @Test
    void theWaitEndsWithItsReason() {
        observe("n1", "1000 it is overdue", "5000 it is overdue");
        assertThat(nodeAfterTheLoss()).isEmpty();
        observe("n1", "1000 it is overdue", "5000");
        cluster.run(30);
        assertThat(cluster.runningOn(GUEST)).containsExactly("n3");
    }

    @Test
    void aMigrationBringsTheDataAlong() {
        observe("n1", "0 it is missing", "0 it is missing");
        cluster.store().queueCommand("migrate " + GUEST + " n2");
        cluster.run(60);
        assertThat(cluster.runningOn(GUEST)).containsExactly("n2");
    }

    @Test
    void aNodeThatLearnsOfItsTakeoverKillsItsCopy() {
        cluster.node("n1").hasWatchdog = false;
        cluster.node("n1").connected = false;
        cluster.runUntil(() -> cluster.runningOn(GUEST).size() == 2);
        cluster.node("n1").connected = true;
        assertThat(cluster.runUntil(() -> !cluster.runningOn(GUEST).contains("n1")))
                .as("%s", cluster.log)
                .isLessThan(15);
        assertThat(cluster.node("n1").lastStopTimeout).hasValue(0);
    }
}
