package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.config.cmap.CmapValue;
import org.quorate.engine.NodeEvent;
import org.quorate.engine.QuorumView;
import org.quorate.simulation.SimulatedCluster.PathSelection;
import org.quorate.simulation.invariant.InvariantChecker;
import org.quorate.simulation.invariant.Liveness;

/**
 * Tests one-way faults and {@code silence_timeout} (docs/internals/failure-detection.md). In every test, the invariants check
 * that there is no split brain.
 */
class QuorumLeaseTest {
    private static final long MS = 1_000_000;
    private static final int TIMES = 6;
    private static final String LEASE = "silence_timeout: 1200";

    /** The documented failover bound for that timeout, which is the timeout plus 7 % plus 0.8 s. */
    private static final long FAILOVER_MS = 2100;

    /**
     * A time that is shorter than the {@code token} and {@code consensus} timeouts take, regardless of when the last
     * token arrived.
     */
    private static final long TIMEOUTS_MS = 5500;

    /** A ring of all nodes. */
    private static final class Ring implements SimulationObserver {
        final InvariantChecker invariants = new InvariantChecker();
        final SimulatedCluster cluster;

        /** The nodes that have reported no quorum since the ring was formed. */
        final List<Integer> losers = new ArrayList<>();

        Ring(SimulatedClusterBuilder plan, int seed) {
            cluster = plan.build(seed, new CompositeSimulationObserver(List.of(invariants, this)));
            cluster.startAll();
            awaitWhole();
            cluster.runFor(3000 + seed * 137L);
            losers.clear();
        }

        @Override
        public void onEvent(SimulatedNode node, NodeEvent event) {
            if (event instanceof NodeEvent.QuorumChanged changed && !changed.quorate()) {
                losers.add(node.nodeId());
            }
        }

        QuorumView view(int id) {
            return cluster.node(id).node().quorumStatus();
        }

        void cut(PathSelection paths) {
            cluster.setFaults(paths, faults -> faults.withCut(true));
        }

        /** Returns how long it took, in ms. */
        long await(BooleanSupplier condition) {
            long begin = cluster.nowNanos();
            BooleanSupplier checked = () -> {
                invariants.throwIfViolated();
                return condition.getAsBoolean();
            };
            assertThat(cluster.runUntilEach(10, checked, 120_000)).isTrue();
            return (cluster.nowNanos() - begin) / MS;
        }

        long awaitQuorumOf(int size, int id) {
            return await(() -> view(id).quorate() && view(id).members().size() == size);
        }

        void awaitWhole() {
            await(() -> Liveness.stragglers(cluster).isEmpty()
                    && cluster.nodes().stream()
                            .allMatch(node -> view(node.nodeId()).quorate()));
        }

        void run(long millis) {
            long end = cluster.nowNanos() + millis * MS;
            await(() -> cluster.nowNanos() >= end);
        }

        void reload(String file) {
            cluster.nodes().forEach(node -> node.host().writeConfiguration(file));
            cluster.node(1).reload();
        }

        /** Changes the key in the running node, as a reload of a changed file does. */
        void setSilence(int id, int millis) {
            SimulatedNode node = cluster.node(id);
            node.input(running -> running.setCmap(node.clockNanos(), "totem.silence_timeout", CmapValue.u32(millis)));
            assertThat(node.node().configuration().knet().detection().silenceMs())
                    .isEqualTo(millis);
        }
    }

    /** Reduces a cluster of two links to link 0, and then replaces that with link 1 in a single reload. */
    private static void replaceTheOnlyLink(SimulatedClusterBuilder plan, Ring ring) {
        ring.reload(plan.corosyncConf().replace("ring1_addr", "# ring1_addr"));
        ring.run(3000);
        ring.reload(plan.corosyncConf().replace("ring0_addr", "# ring0_addr"));
        ring.await(() -> ring.cluster.nodes().stream()
                .allMatch(node -> node.configuration().knet().links().getFirst().link() == 1));
    }

    private static void repeat(SimulatedClusterBuilder plan, Consumer<Ring> story) {
        IntStream.range(0, TIMES).forEach(seed -> story.accept(new Ring(plan, seed)));
    }

    private static PathSelection paths(String fault, int victim) {
        return switch (fault) {
            case "mute" -> (from, _, _) -> from == victim;
            case "deaf" -> (_, to, _) -> to == victim;
            default -> (from, to, _) -> from == victim || to == victim;
        };
    }

    @ParameterizedTest
    @CsvSource({"mute, 3, 1", "mute, 3, 3", "deaf, 3, 1", "deaf, 3, 3", "cut, 3, 1", "deaf, 4, 3", "mute, 5, 3"})
    void aNodeThatIsCutOffGivesUpQuorumBeforeItIsEvicted(String fault, int nodes, int victim) {
        repeat(SimulatedClusterBuilder.ofNodes(nodes).totem(LEASE), ring -> {
            ring.cut(paths(fault, victim));
            assertThat(ring.awaitQuorumOf(nodes - 1, 2)).isBetween(1200L, FAILOVER_MS);
            assertThat(ring.view(victim).quorate()).isFalse();
            ring.run(12_000);
            assertThat(ring.losers).containsOnly(victim);
            ring.cluster.heal();
            ring.awaitWhole();
        });
    }

    @ParameterizedTest
    @CsvSource({
        "mute, 1, yes",
        "mute, 3, yes",
        "deaf, 1, yes",
        "deaf, 3, yes",
        "cut, 3, yes",
        "mute, 3, no",
        "deaf, 3, no"
    })
    void withoutLeasesTheTimeoutsDecide(String fault, int victim, String fastRecovery) {
        repeat(SimulatedClusterBuilder.ofNodes(3).totem("fast_recovery: " + fastRecovery), ring -> {
            ring.cut(paths(fault, victim));
            assertThat(ring.awaitQuorumOf(2, 2)).isGreaterThan(TIMEOUTS_MS);
            ring.run(12_000);
            assertThat(ring.losers).containsOnly(victim);
        });
    }

    @Test
    void aMinorityOfTwoGivesUpQuorumFirst() {
        repeat(SimulatedClusterBuilder.ofNodes(5).totem(LEASE), ring -> {
            ring.cluster.partition(List.of(List.of(1, 2, 3), List.of(4, 5)));
            assertThat(ring.awaitQuorumOf(3, 1)).isLessThanOrEqualTo(FAILOVER_MS);
            assertThat(ring.losers).containsOnly(4, 5);
        });
    }

    @ParameterizedTest
    @CsvSource({"lowest, 4", "highest, 4", "lowest, 2", "highest, 2"})
    void theHalfThatLosesTheTieGivesUpQuorumFirst(String tieBreaker, int nodes) {
        List<Integer> low = IntStream.rangeClosed(1, nodes / 2).boxed().toList();
        List<Integer> high = IntStream.rangeClosed(nodes / 2 + 1, nodes).boxed().toList();
        List<Integer> winners = tieBreaker.equals("lowest") ? low : high;
        List<Integer> losers = tieBreaker.equals("lowest") ? high : low;
        repeat(withTieBreaker(nodes).quorum("auto_tie_breaker_node: " + tieBreaker), ring -> {
            ring.cluster.partition(List.of(low, high));
            ring.run(FAILOVER_MS);
            assertThat(ring.losers).hasSameElementsAs(losers);
            ring.awaitQuorumOf(nodes / 2, winners.getFirst());
            assertThat(ring.losers).hasSameElementsAs(losers);
            ring.cluster.heal();
            ring.awaitWhole();
        });
    }

    /** Node 2 has become the tie breaker. It leaves 3 and 4 for the absent node 1, and these two need no timeout to form a ring. */
    @Test
    void anAbsentNodeCountsTowardsTheHalfThatWinsTheTie() {
        repeat(withTieBreaker(4), ring -> {
            ring.cut(paths("mute", 1));
            ring.awaitQuorumOf(3, 2);
            ring.run(3000);
            ring.cluster.partition(List.of(List.of(1, 2), List.of(3, 4)));
            ring.awaitQuorumOf(2, 2);
            assertThat(ring.view(3).quorate()).isFalse();
            assertThat(ring.view(4).quorate()).isFalse();
        });
    }

    private static SimulatedClusterBuilder withTieBreaker(int nodes) {
        return SimulatedClusterBuilder.ofNodes(nodes)
                .quorum("auto_tie_breaker: 1")
                .totem(LEASE);
    }

    @ParameterizedTest
    @CsvSource({"3, 1, 2", "3, 2, 1", "4, 1, 3", "4, 3, 4"})
    void oneCutPathEvictsNobodyEarly(int nodes, int sender, int receiver) {
        repeat(SimulatedClusterBuilder.ofNodes(nodes).totem(LEASE), ring -> {
            ring.cut((from, to, _) -> from == sender && to == receiver);
            ring.run(TIMEOUTS_MS);
            assertThat(ring.losers).isEmpty();
            assertThat(ring.view(sender).members()).hasSize(nodes);
            ring.run(30_000);
        });
    }

    @Test
    void aStoppedProcessReportsNoQuorumAsSoonAsItContinues() {
        repeat(SimulatedClusterBuilder.ofNodes(3).totem(LEASE), ring -> {
            ring.cluster.node(3).pause();
            assertThat(ring.awaitQuorumOf(2, 1)).isLessThanOrEqualTo(FAILOVER_MS);
            ring.cluster.node(3).resume();
            assertThat(ring.view(3).quorate()).isFalse();
            ring.awaitWhole();
            assertThat(ring.losers).containsOnly(3);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"mute", "deaf", "cut"})
    void aFaultThatIsShorterThanTheTimeoutChangesNothing(String fault) {
        repeat(SimulatedClusterBuilder.ofNodes(3).totem(LEASE), ring -> {
            QuorumView before = ring.view(3);
            ring.cut(paths(fault, 3));
            ring.run(1050);
            ring.cluster.heal();
            ring.run(10_000);
            assertThat(ring.losers).isEmpty();
            assertThat(ring.view(3).ringId()).isEqualTo(before.ringId());
        });
    }

    @Test
    void nodesThatWereAllStoppedComeTogetherAgain() {
        repeat(SimulatedClusterBuilder.ofNodes(3).totem(LEASE), ring -> {
            ring.cluster.nodes().forEach(SimulatedNode::pause);
            ring.run(2500);
            ring.cluster.nodes().forEach(SimulatedNode::resume);
            assertThat(ring.losers).contains(1, 2, 3);
            assertThat(ring.awaitQuorumOf(3, 1)).isLessThan(1000);
        });
    }

    @Test
    void aSlowClockGivesUpInTime() {
        repeat(SimulatedClusterBuilder.ofNodes(3).totem("silence_timeout: 6000"), ring -> {
            ring.cluster.nodes().forEach(node -> node.driftClock(node.nodeId() == 3 ? -29_000 : 29_000));
            ring.cut(paths("cut", 3));
            ring.awaitQuorumOf(2, 1);
            assertThat(ring.losers).containsOnly(3);
        });
    }

    @ParameterizedTest
    @CsvSource({"1, 500", "1, 4000", "3, 500", "3, 4000", "3, 0"})
    void nodesMayHaveDifferentValues(int changed, int millis) {
        repeat(SimulatedClusterBuilder.ofNodes(3).totem(LEASE), ring -> {
            ring.setSilence(changed, millis);
            ring.run(300);
            ring.cut(paths("mute", 3));
            assertThat(ring.awaitQuorumOf(2, 2)).isLessThan(TIMEOUTS_MS);
            assertThat(ring.losers).containsOnly(3);
        });
    }

    @Test
    void aReloadThatReplacesAllLinksCostsNobodyQuorum() {
        SimulatedClusterBuilder plan =
                SimulatedClusterBuilder.ofNodes(3).links(2).totem(LEASE);
        repeat(plan, ring -> {
            replaceTheOnlyLink(plan, ring);
            ring.run(10_000);
            assertThat(ring.losers).isEmpty();
        });
    }

    @Test
    void leasesOutlastAReloadThatReplacesAllLinks() {
        SimulatedClusterBuilder plan =
                SimulatedClusterBuilder.ofNodes(3).links(2).totem(LEASE);
        repeat(plan, ring -> {
            ring.cut((from, _, link) -> from == 3 && link == 1);
            replaceTheOnlyLink(plan, ring);
            ring.run(FAILOVER_MS);
            assertThat(ring.view(3).quorate()).isFalse();
            ring.awaitQuorumOf(2, 1);
            assertThat(ring.losers).containsOnly(3);
        });
    }

    /** Such a node answers pings as corosync does. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void oneNodeWithoutLeasesLeavesEvictionToTheTimeouts(int without) {
        repeat(SimulatedClusterBuilder.ofNodes(3), ring -> {
            IntStream.of(1, 2, 3).filter(id -> id != without).forEach(id -> ring.setSilence(id, 1200));
            ring.run(2000);
            ring.cut(paths("mute", 3));
            assertThat(ring.awaitQuorumOf(2, 2)).isGreaterThan(TIMEOUTS_MS);
        });
    }

    @Test
    void twoNodesLeaveEvictionToTheTimeouts() {
        repeat(SimulatedClusterBuilder.ofNodes(2).quorum("two_node: 1").totem(LEASE), ring -> {
            ring.cut(paths("mute", 2));
            assertThat(ring.awaitQuorumOf(1, 1)).isGreaterThan(TIMEOUTS_MS);
            assertThat(ring.losers).isEmpty();
        });
    }

    @Test
    void nobodyWaitsForTheLeaseOfANodeThatHasLeft() {
        repeat(SimulatedClusterBuilder.ofNodes(3).totem("silence_timeout: 5000"), ring -> {
            ring.cluster.runFor(6000);
            ring.cluster.node(3).shutDown();
            assertThat(ring.awaitQuorumOf(2, 1)).isLessThan(500);
        });
    }

    /**
     * Node 3 holds a lease that only the earlier process of node 2 granted, and the new process knows nothing about it.
     */
    @Test
    void aRestartedNodeHonorsTheLeasesOfItsEarlierProcess() {
        repeat(SimulatedClusterBuilder.ofNodes(3).totem("silence_timeout: 5000"), ring -> {
            ring.cluster.node(1).shutDown();
            ring.await(() ->
                    !ring.cluster.node(1).isRunning() && ring.view(3).members().size() == 2);
            ring.run(6000);
            ring.cut(paths("cut", 3));
            ring.cluster.node(2).crash();
            ring.cluster.node(1).start();
            ring.cluster.node(2).start();
            assertThat(ring.awaitQuorumOf(2, 2)).isGreaterThan(5000);
            assertThat(ring.view(3).quorate()).isFalse();
        });
    }
}
