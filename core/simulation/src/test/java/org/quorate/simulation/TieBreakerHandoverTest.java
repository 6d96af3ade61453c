package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.cmap.CmapType;
import org.quorate.engine.NodeEvent;
import org.quorate.simulation.invariant.InvariantChecker;

/** Injects a fault at each hop of the synchronisation that moves {@code auto_tie_breaker} between nodes 1 and 2 of four. */
class TieBreakerHandoverTest {
    private static final long HOP_NANOS = 2_000_000;
    private static final int HOPS = 5;

    private static final class Four implements SimulationObserver {
        final InvariantChecker invariants = new InvariantChecker();
        final String kind;
        final SimulatedCluster cluster;
        final List<Integer> losers = new ArrayList<>();

        Four(int silenceMs) {
            this("lowest", silenceMs);
        }

        Four(String kind, int silenceMs) {
            this.kind = kind;
            cluster = SimulatedClusterBuilder.ofNodes(4)
                    .quorum("auto_tie_breaker: 1")
                    .quorum("auto_tie_breaker_node: " + kind)
                    .totem("token: 1000")
                    .totem("silence_timeout: " + silenceMs)
                    .build(1, new CompositeSimulationObserver(List.of(invariants, this)));
            cluster.setFaults((_, _, _) -> true, faults -> faults.withDelay(HOP_NANOS, 0));
            cluster.startAll();
            cluster.runFor(6000);
        }

        @Override
        public void onEvent(SimulatedNode node, NodeEvent event) {
            if (event instanceof NodeEvent.QuorumChanged changed && !changed.quorate()) {
                losers.add(node.nodeId());
            }
        }

        /** Separates these nodes from the others, and reconnects all other paths. */
        Four separate(Integer... side) {
            List<Integer> ids = List.of(side);
            cluster.setFaults((_, _, _) -> true, faults -> faults.withCut(false));
            cluster.setFaults((from, to, _) -> ids.contains(from) != ids.contains(to), faults -> faults.withCut(true));
            return this;
        }

        Four settle() {
            cluster.runFor(15_000);
            invariants.throwIfViolated();
            return this;
        }

        Four reloadWith(int nodes) {
            String file = SimulatedClusterBuilder.ofNodes(nodes)
                    .quorum("auto_tie_breaker: 1")
                    .totem("token: 1000")
                    .corosyncConf();
            for (int id = 1; id <= 3; id++) {
                cluster.node(id).writeConfigurationFile(file);
                cluster.node(id).reload();
            }
            return settle();
        }

        long tieBreakerOf(int id) {
            return cluster.node(id).cmap().getInteger("runtime.votequorum." + kind + "_node_id", CmapType.U32, 0);
        }

        List<Integer> quorate() {
            return cluster.nodes().stream()
                    .filter(node ->
                            node.isRunning() && node.node().quorumStatus().quorate())
                    .map(SimulatedNode::nodeId)
                    .toList();
        }
    }

    /** The runs are deterministic, so a first one shows when a node counts the new majority. */
    private static void atEachHop(Supplier<Four> beginning, Consumer<Four> fault) {
        Four first = beginning.get();
        long old = first.tieBreakerOf(2);
        assertThat(first.cluster.runUntil(
                        () -> IntStream.of(2, 3, 4).anyMatch(id -> first.tieBreakerOf(id) != old), 30_000))
                .isTrue();
        for (int hop = -HOPS; hop <= HOPS; hop++) {
            Four four = beginning.get();
            four.cluster.runForNanos(first.cluster.nowNanos() + hop * HOP_NANOS - four.cluster.nowNanos());
            fault.accept(four);
        }
    }

    @ParameterizedTest
    @CsvSource({"leaves, 3, 0", "joins, 3, 0", "joins, 4, 0", "leaves, 3, 1200", "joins, 3, 1200", "joins, 4, 1200"})
    void atMostOneHalfWins(String nodeOne, int partner, int silenceMs) {
        atEachHop(
                () -> nodeOne.equals("leaves")
                        ? new Four(silenceMs).separate(1)
                        : new Four(silenceMs).separate(1).settle().separate(),
                four -> {
                    assertThat(four.separate(1, partner).settle().quorate().size())
                            .isIn(0, 2);
                    assertThat(four.separate().settle().quorate()).hasSize(4);
                });
    }

    /** The votes of nodes 1 to 3 are counted first, so node 3 is the highest of a majority for a moment. */
    @Test
    void aPartialCountDoesNotSetTheMembersOfAHalfAtOdds() {
        atEachHop(
                () -> new Four("highest", 0).separate(1, 3).settle().separate(),
                four -> assertThat(four.separate(1, 4).settle().quorate()).containsExactly(1, 4));
    }

    /** An odd number of votes disables the tie breaker. */
    @Test
    void theLowestNodeIsRememberedWhileTheTieBreakerIsDisabled() {
        Four four = new Four(0);
        four.cluster.node(4).crash();
        four.settle().reloadWith(3).separate(3).settle().reloadWith(4);

        assertThat(four.separate(2).settle().quorate()).containsExactly(1, 3);
    }

    /** Node 1 is not in the partition that 2 and 3 report yet, but it is not with node 4 either. */
    @Test
    void aCrashWhileTheTieBreakerJoinsCostsTheOthersNoQuorum() {
        atEachHop(() -> new Four(1200).separate(1).settle().separate(), four -> {
            four.losers.clear();
            four.cluster.node(4).crash();
            assertThat(four.settle().quorate()).containsExactly(1, 2, 3);
            assertThat(four.losers).doesNotContain(2, 3);
        });
    }
}
