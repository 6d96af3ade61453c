package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.NodeImplementation.QUORATE;
import static org.quorate.system.NodeImplementation.REAL;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * The tie-breaker information that Quorate nodes exchange does not disturb corosync nodes, and keeps one partition from
 * being quorate.
 */
class TieBreakerTest extends InteropTest {
    private static final Duration CHANGE = Duration.ofSeconds(30);

    @Test
    void aNodeThatWasAwayDoesNotDecideATie() {
        // Every quorate ring moves the tie breaker, so a busy machine must not cause a ring that the test has not
        // planned.
        RingSettings settings = RingSettings.patient().withQuorum("auto_tie_breaker", "1");
        try (Cluster cluster = Cluster.of("tie-breaker", settings, QUORATE, REAL, REAL, QUORATE)) {
            cluster.form();
            cluster.faults().partition(List.of(List.of(1), List.of(2, 3, 4)));
            cluster.awaitRing(CHANGE, 1);
            cluster.awaitRing(CHANGE, 2, 3, 4);
            assertQuorate(cluster, 2, 3, 4);

            // From now on node 2 is the tie breaker, and node 4 knows that.
            cluster.faults().partition(List.of(List.of(2, 3), List.of(1, 4)));
            cluster.awaitRing(CHANGE, 2, 3);
            cluster.awaitRing(CHANGE, 1, 4);
            assertQuorate(cluster, 2, 3);

            cluster.healAndAwaitRingOfAll(CHANGE);
            assertQuorate(cluster, 1, 2, 3, 4);

            cluster.faults().partition(List.of(List.of(2, 3), List.of(1, 4)));
            cluster.awaitRing(CHANGE, 2, 3);
            cluster.awaitRing(CHANGE, 1, 4);
            assertQuorate(cluster, 1, 4);
            MembershipAssertions.assertAlike(cluster);
        }
    }

    private static void assertQuorate(Cluster cluster, Integer... nodes) {
        for (ClusterNode node : cluster.nodes()) {
            assertThat(node.isQuorate())
                    .as(() -> node + " after the rings " + node.log().memberships())
                    .isEqualTo(List.of(nodes).contains(node.id()));
        }
    }
}
