package org.quorate.services.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.quorate.base.RingId;
import org.quorate.services.framework.TrackFlags;
import org.quorate.services.virtual.TestCmapKeys;
import org.quorate.services.virtual.VirtualCluster;
import org.quorate.services.votequorum.VotequorumListener;
import org.quorate.services.votequorum.VotequorumNotification;

/**
 * Tests node ids on both sides of 2147483648, such as corosync generates from addresses. The expected results are those
 * of corosync 3.1.7.
 */
class GeneratedNodeIdsTest {
    private static final int A = 5;
    private static final int B = 7;
    private static final int C = (int) 3_000_000_000L;
    private static final int D = (int) 4_000_000_000L;
    private static final List<Integer> ALL = List.of(A, B, C, D);

    private final VirtualCluster cluster = new VirtualCluster();

    private void startAll(String... quorum) {
        for (int id : List.of(A, D, C, B)) {
            cluster.configure(id, TestCmapKeys.keys(id, ALL, List.of(quorum), Map.of()));
            cluster.start(id);
        }
        cluster.settle();
    }

    private boolean isQuorate(int id) {
        return cluster.node(id).services().votequorum().isQuorate();
    }

    private long runtimeValue(String key) {
        return Objects.requireNonNull(cluster.node(A).cmap().get("runtime.votequorum." + key))
                .asLong();
    }

    @Test
    void theLowestOfSignedNumbersBreaksATie() {
        startAll("auto_tie_breaker: 1");
        assertThat(runtimeValue("lowest_node_id")).isEqualTo(3_000_000_000L);
        assertThat(runtimeValue("highest_node_id")).isEqualTo(7);

        cluster.partition(List.of(List.of(A, D), List.of(B, C)));
        cluster.settle();
        assertThat(ALL.stream().filter(this::isQuorate)).containsExactly(B, C);
    }

    @Test
    void theHighestOfSignedNumbersBreaksATie() {
        startAll("auto_tie_breaker: 1", "auto_tie_breaker_node: highest");
        cluster.partition(List.of(List.of(A, D), List.of(B, C)));
        cluster.settle();
        assertThat(ALL.stream().filter(this::isQuorate)).containsExactly(B, C);
    }

    @Test
    void clientsSeeNodesInTheOriginalsOrder() {
        startAll();
        List<Integer> seen = new ArrayList<>();
        cluster.node(A)
                .services()
                .votequorum()
                .trackStart(
                        new VotequorumListener() {
                            @Override
                            public void onNodeList(long context, RingId ringId, int[] members) {
                                // The members are in the ring's order.
                            }

                            @Override
                            public void onQuorum(long context, VotequorumNotification state) {
                                state.nodes().forEach(node -> seen.add(node.nodeId()));
                            }

                            @Override
                            public void onExpectedVotes(long context, int expectedVotes) {
                                // The test does not use this notification.
                            }
                        },
                        0,
                        TrackFlags.CURRENT);
        assertThat(seen).containsExactly(C, D, B, A);
    }
}
