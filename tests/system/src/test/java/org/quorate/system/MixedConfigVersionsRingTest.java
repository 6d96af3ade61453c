package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.NodeImplementation.QUORATE;
import static org.quorate.system.NodeImplementation.REAL;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Node 4 starts with a corosync.conf that gives it a vote, while the others still run with one that does not. Then nodes 1 and 4 are
 * partitioned from the majority (docs/reference/differences.md 43).
 */
class MixedConfigVersionsRingTest extends InteropTest {
    private static final Duration CHANGE = Duration.ofSeconds(60);
    private static final RingSettings RING = RingSettings.patient();

    @Test
    void onlyTheMajorityIsQuorate() throws IOException {
        play("mixed-versions", QUORATE, List.of(2, 3), List.of(2, 3));
    }

    @Test
    @Tag("soak")
    void corosyncHasASplitBrain() throws IOException {
        play("mixed-versions-corosync", REAL, List.of(1, 2, 3), List.of(1, 2, 3, 4));
    }

    private static void play(
            String name, NodeImplementation minority, List<Integer> quorateAtFirst, List<Integer> quorateAtLast)
            throws IOException {
        try (Cluster cluster = Cluster.of(name, RING, minority, REAL, REAL, minority)) {
            for (ClusterNode node : cluster.nodes()) {
                configure(cluster, node, 1, 0);
            }
            cluster.form();
            ClusterNode fourth = cluster.node(4);
            fourth.shutDown();
            cluster.awaitRing(CHANGE, 1, 2, 3);
            configure(cluster, fourth, 2, 1);

            // Node 1 would count the new vote against its old quorum.
            partition(cluster, new int[] {1}, new int[] {2, 3});
            fourth.start();
            cluster.awaitRing(CHANGE, 1, 4);
            assertThat(quorateNodes(cluster)).as(cluster::describe).isEqualTo(quorateAtFirst);

            // Node 4 would adopt the old quorum from nodes 1 and 2.
            fourth.shutDown();
            partition(cluster, new int[] {1, 2}, new int[] {3});
            fourth.start();
            cluster.awaitRing(CHANGE, 1, 2, 4);
            assertThat(quorateNodes(cluster)).as(cluster::describe).containsExactly(1, 2, 4);
            partition(cluster, new int[] {1, 4}, new int[] {2, 3});
            assertThat(quorateNodes(cluster)).as(cluster::describe).isEqualTo(quorateAtLast);
        }
    }

    private static void configure(Cluster cluster, ClusterNode node, int version, int votesOfFourth)
            throws IOException {
        cluster.rewriteConfig(node.id(), RING.with("config_version", Integer.toString(version)));
        Files.writeString(
                node.config(),
                Files.readString(node.config()).replace("name: node4", "name: node4\nquorum_votes: " + votesOfFourth));
    }

    /** Splits the network, and waits for both rings. Node 4 is always on the side of node 1, whether it runs or not. */
    private static void partition(Cluster cluster, int[] first, int[] second) {
        List<Integer> others = IntStream.of(second).boxed().toList();
        List<Integer> rest = IntStream.rangeClosed(1, 4)
                .boxed()
                .filter(id -> !others.contains(id))
                .toList();
        cluster.faults().partition(List.of(rest, others));
        cluster.awaitRing(CHANGE, first);
        cluster.awaitRing(CHANGE, second);
    }

    private static List<Integer> quorateNodes(Cluster cluster) {
        return cluster.nodes().stream()
                .filter(ClusterNode::isQuorate)
                .map(ClusterNode::id)
                .toList();
    }
}
