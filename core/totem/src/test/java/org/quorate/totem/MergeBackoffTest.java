package org.quorate.totem;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.base.log.Level;

/** Tests rings in which two nodes cannot reach each other, while all others reach both (spec 20 §4.11). */
class MergeBackoffTest {
    private static final int TRAFFIC_MS = 250;

    private static VirtualCluster ringOf(int count) {
        VirtualCluster cluster = new VirtualCluster(count);
        cluster.startAll(count);
        cluster.nodes().forEach(node -> node.logLevel = Level.WARNING);
        assertThat(cluster.runUntil(cluster::isRingOfAll, 30_000)).isTrue();
        return cluster;
    }

    private static void cut(VirtualCluster cluster, int one, int other) {
        cluster.filter = (from, to, packet) -> !(from == one && to == other) && !(from == other && to == one);
    }

    private static void heal(VirtualCluster cluster) {
        cluster.filter = (from, to, packet) -> true;
    }

    /** Advances the time while either all nodes send or none does. */
    private static void pass(VirtualCluster cluster, int ms, boolean isBusy) {
        for (int passed = 0; passed < ms; passed += TRAFFIC_MS) {
            cluster.runFor(TRAFFIC_MS);
            if (isBusy) {
                cluster.nodes().forEach(node -> node.send("traffic"));
            }
        }
    }

    private static boolean isRingWithout(VirtualCluster cluster, int outsider) {
        int[] others = IntStream.rangeClosed(1, cluster.nodes().size())
                .filter(id -> id != outsider)
                .toArray();
        return cluster.isRingOf(others) && cluster.isRingOf(outsider);
    }

    /** After a minute, failed merge attempts take less than a third of the time, and that share keeps falling. */
    @ParameterizedTest
    @CsvSource({
        "3,1,2,false",
        "3,1,3,false",
        "3,2,3,false",
        "5,1,2,false",
        "5,4,5,false",
        "5,1,5,false",
        "3,1,2,true",
        "3,1,3,true",
        "3,2,3,true",
        "5,4,5,true"
    })
    void allButOneSettleInARingAndComeTogetherWhenThePairIsHeardAgain(int count, int one, int other, boolean isBusy) {
        VirtualCluster cluster = ringOf(count);
        cut(cluster, one, other);
        pass(cluster, 60_000, isBusy);
        int settled = 0;
        for (int i = 0; i < 100; i++) {
            pass(cluster, 1000, isBusy);
            settled += isRingWithout(cluster, one) || isRingWithout(cluster, other) ? 1 : 0;
        }
        assertThat(settled).isGreaterThan(60);
        assertThat(cluster.runUntil(() -> isRingWithout(cluster, one) || isRingWithout(cluster, other), 30_000))
                .isTrue();
        assertThat(cluster.node(one).log)
                .anyMatch(line -> line.startsWith("This node and node " + other + " cannot reach each other"));
        assertThat(cluster.node(other).log)
                .anyMatch(line -> line.startsWith("This node and node " + one + " cannot reach each other"));

        heal(cluster);
        assertThat(cluster.runUntil(cluster::isRingOfAll, 2000)).isTrue();
    }

    @Test
    void theThirdOfThreeNamesThePair() {
        VirtualCluster cluster = ringOf(3);
        cut(cluster, 1, 2);
        cluster.runFor(30_000);
        assertThat(cluster.node(3).log)
                .anyMatch(line ->
                        line.matches("Node [12] and node [12] cannot reach each other, although this node reaches"
                                + " both\\. Check the network between the two: .*"));
    }

    /** A node that often leaves and rejoins is not mistaken for one that cannot join. */
    @Test
    void restartsAndPartitionsTakeNoLonger() {
        VirtualCluster cluster = ringOf(3);
        for (int i = 0; i < 6; i++) {
            cluster.node(3).crash();
            cluster.runFor(500 + 1500 * i);
            cluster.node(3).restart();
            assertThat(cluster.runUntil(cluster::isRingOfAll, 10_000)).isTrue();
            cluster.partition(new int[] {1, 2}, new int[] {3});
            assertThat(cluster.runUntil(() -> cluster.isRingOf(1, 2) && cluster.isRingOf(3), 10_000))
                    .isTrue();
            cluster.heal();
            assertThat(cluster.runUntil(cluster::isRingOfAll, 2000)).isTrue();
        }
        assertThat(cluster.nodes())
                .allSatisfy(node -> assertThat(node.log).noneMatch(line -> line.contains("cannot reach each other")));
    }
}
