package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.base.RingId;
import org.quorate.simulation.SimulatedCluster.PathSelection;
import org.quorate.simulation.invariant.InvariantChecker;
import org.quorate.simulation.invariant.Liveness;

/** Tests the guarantees of docs/internals/failure-detection.md, with default timeouts and in virtual time. */
class FailureTest {
    private static final long MS = 1_000_000;
    private static final int TIMES = 20;

    /** A ring that has just formed, with a client on each node. */
    private static final class Ring implements SimulationObserver {
        final InvariantChecker invariants = new InvariantChecker();
        final OrderHistory history = new OrderHistory();
        final SimulatedCluster cluster;
        final long formedMillis;
        private final long[] lastDeliveryNanos = new long[17];
        private long longestGapNanos;
        private long deliveredBytes;
        private final RingId first;

        Ring(SimulatedClusterBuilder plan, long seed) {
            cluster = plan.build(seed, new CompositeSimulationObserver(List.of(history, invariants, this)));
            cluster.startAll();
            formedMillis = await(() -> Liveness.stragglers(cluster).isEmpty());
            cluster.nodes().forEach(history::join);
            cluster.runFor(50);
            first = ringOf(1);
        }

        @Override
        public void onMessage(
                SimulatedNode node, long client, int sender, int pid, byte[] buffer, int offset, int length) {
            long before = lastDeliveryNanos[node.nodeId()];
            if (before > 0) {
                longestGapNanos = Math.max(longestGapNanos, cluster.nowNanos() - before);
            }
            lastDeliveryNanos[node.nodeId()] = cluster.nowNanos();
            deliveredBytes += node.nodeId() == 2 ? length : 0;
        }

        RingId ringOf(int id) {
            return cluster.node(id).node().quorumStatus().ringId();
        }

        /** Waits for the condition, and returns how long that took, in ms. */
        long await(BooleanSupplier condition) {
            long begin = cluster.nowNanos();
            assertThat(cluster.runUntilEach(5, condition, 60_000)).isTrue();
            invariants.throwIfViolated();
            return (cluster.nowNanos() - begin) / MS;
        }

        /** Waits until the other nodes have quorum without this one, and returns how long that took, in ms. */
        long awaitQuorumWithout(int id) {
            return await(() -> cluster.nodes().stream()
                    .filter(node -> node.nodeId() != id)
                    .map(node -> node.node().quorumStatus())
                    .allMatch(view -> view.quorate()
                            && view.members().size() == cluster.nodes().size() - 1));
        }

        /** Makes each running node send a message every 10 ms. */
        void talk(long millis) {
            for (long left = millis; left > 0; left -= 10) {
                cluster.nodes().stream()
                        .filter(node -> node.isRunning() && !node.isPaused())
                        .forEach(node -> history.send(node, 1, 100));
                cluster.runFor(10);
            }
        }

        /** Makes node 1 send as fast as it can, and returns the bytes per second that node 2 delivers. */
        double flood(int size, long millis) {
            long before = deliveredBytes;
            for (long left = millis; left > 0; left--) {
                int sent = 0;
                while (sent < 100 && history.send(cluster.node(1), 1, size)) {
                    sent++;
                }
                cluster.runFor(1);
            }
            return (deliveredBytes - before) * 1e3 / millis;
        }

        void pause(int id, long millis) {
            cluster.node(id).pause();
            talk(millis);
            cluster.node(id).resume();
        }

        void assertUnchanged() {
            invariants.throwIfViolated();
            history.check();
            cluster.nodes().forEach(node -> assertThat(ringOf(node.nodeId())).isEqualTo(first));
        }

        long linkLosses() {
            return cluster.nodes().stream()
                    .flatMap(node -> node.node().stats("stats.knet.").entrySet().stream())
                    .filter(entry -> entry.getKey().endsWith(".down_count"))
                    .mapToLong(entry -> entry.getValue().asLong())
                    .sum();
        }
    }

    /** Runs the test with several seeds, each at a different phase of the heartbeats. */
    private static void repeat(SimulatedClusterBuilder plan, Consumer<Ring> story) {
        for (int seed = 0; seed < TIMES; seed++) {
            Ring ring = new Ring(plan, seed);
            ring.cluster.runFor(seed * seed * 37L);
            story.accept(ring);
        }
    }

    // ---- crashed and unresponsive nodes

    @ParameterizedTest
    @CsvSource({"1, 1, 0", "1, 3, 0", "2, 2, 0", "1, 2, 300", "2, 3, 300"})
    void aProcessThatDiedIsEvictedOnItsExitNotice(int links, int victim, int talkMillis) {
        repeat(SimulatedClusterBuilder.ofNodes(3).links(links), ring -> {
            ring.talk(talkMillis);
            ring.cluster.node(victim).crashProcess();
            assertThat(ring.awaitQuorumWithout(victim)).isLessThanOrEqualTo(50);
        });
    }

    @Test
    void withoutFastFailoverTheTimeoutsDecide() {
        Ring ring = new Ring(SimulatedClusterBuilder.ofNodes(3).totem("fast_failover: no"), 1);
        ring.talk(100);
        ring.cluster.node(3).crashProcess();
        assertThat(ring.awaitQuorumWithout(3)).isBetween(8000L, 8200L);
    }

    @ParameterizedTest
    @CsvSource({"0, 7300, 8200", "1200, 1200, 2100"})
    void aMachineThatVanishesIsWaitedForAsConfigured(int silenceMs, long least, long most) {
        repeat(SimulatedClusterBuilder.ofNodes(3).links(2).totem("silence_timeout: " + silenceMs), ring -> {
            ring.cluster.node(2).crash();
            assertThat(ring.awaitQuorumWithout(2)).isBetween(least, most);
        });
    }

    @ParameterizedTest
    @CsvSource({"1, 0, 1000", "1, 0, 2000", "1, 0, 3000", "2, 0, 3000", "1, 1200, 1000"})
    void aStoppedProcessChangesNothing(int links, int silenceMs, int millis) {
        repeat(SimulatedClusterBuilder.ofNodes(3).links(links).totem("silence_timeout: " + silenceMs), ring -> {
            ring.talk(100);
            ring.pause(2, millis);
            ring.talk(1500);
            ring.cluster.runFor(10_000);
            ring.assertUnchanged();
        });
    }

    @Test
    void aRefusalInTheNameOfALivingNodeIsNotBelieved() {
        repeat(SimulatedClusterBuilder.ofNodes(3), ring -> {
            ring.cluster
                    .node(1)
                    .onRefused(
                            0,
                            ring.cluster
                                    .node(2)
                                    .configuration()
                                    .localMember()
                                    .address(0)
                                    .orElseThrow());
            ring.talk(1000);
            ring.assertUnchanged();
        });
    }

    // ---- links

    @ParameterizedTest
    @CsvSource({"passive, 0, 0", "passive, 1, 2", "passive, 1, 3", "passive, 3, 1", "passive, 2, 0", "rr, 0, 0"})
    void aDeadLinkCostsNoRingAndLittleTime(String mode, int from, int to) {
        repeat(SimulatedClusterBuilder.ofNodes(3).links(2).totem("link_mode: " + mode), ring -> {
            ring.talk(100);
            ring.cluster.setFaults(
                    (sender, receiver, link) ->
                            link == 0 && (from == 0 || sender == from) && (to == 0 || receiver == to),
                    faults -> faults.withCut(true));
            ring.talk(1000);
            ring.cluster.heal();
            ring.talk(500);
            ring.assertUnchanged();
            assertThat(ring.longestGapNanos / MS).isLessThan(200);
        });
    }

    @Test
    void anIdleRingFindsTheOtherLinkWhenItIsNeeded() {
        repeat(SimulatedClusterBuilder.ofNodes(3).links(2), ring -> {
            ring.cluster.runFor(1000);
            ring.cluster.setFaults((_, _, link) -> link == 0, faults -> faults.withCut(true));
            assertThat(ring.history.send(ring.cluster.node(3), 1, 100)).isTrue();
            assertThat(ring.await(() -> ring.deliveredBytes > 0)).isLessThan(300);
            ring.cluster.runFor(30_000);
            ring.assertUnchanged();
        });
    }

    // ---- loss

    @ParameterizedTest
    @CsvSource({"1400, 0.01", "60000, 0.01", "1400, 0.05", "60000, 0.05"})
    void lossLeavesARingItsSpeed(int size, double loss) {
        List<Double> rates = new ArrayList<>();
        for (String fast : List.of("no", "yes")) {
            Ring ring = new Ring(SimulatedClusterBuilder.ofNodes(3).totem("fast_recovery: " + fast), 1);
            ring.cluster.runFor(2000);
            ring.cluster.setFaults(PathSelection.ALL, faults -> faults.withLoss(loss));
            rates.add(ring.flood(size, 200));
            ring.assertUnchanged();
        }
        System.out.printf(
                "%d bytes, loss %s: %.1f MB/s by timeouts, else %.1f%n",
                size, loss, rates.getFirst() / 1e6, rates.getLast() / 1e6);
        assertThat(rates.getLast()).isGreaterThan(Math.max(30e6, 2 * rates.getFirst()));
    }

    @Test
    void aWindowThatGrowsCarriesMoreUnderLoss() {
        List<Double> rates = new ArrayList<>();
        for (SimulatedClusterBuilder plan : List.of(
                SimulatedClusterBuilder.ofNodes(3).totem("window_growth: 1"), SimulatedClusterBuilder.ofNodes(3))) {
            Ring ring = new Ring(plan, 1);
            ring.cluster.runFor(2000);
            ring.cluster.setFaults(PathSelection.ALL, faults -> faults.withLoss(0.05));
            rates.add(ring.flood(60_000, 100));
            ring.assertUnchanged();
        }
        assertThat(rates.getLast()).isGreaterThan(2 * rates.getFirst());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void lossAndStallsChangeNothingInAnHour(int links) {
        lossAndStalls(links, 1);
    }

    @Test
    @Tag("soak")
    void lossAndStallsChangeNothingInADay() {
        lossAndStalls(1, 24);
    }

    private static void lossAndStalls(int links, int hours) {
        Ring ring = new Ring(SimulatedClusterBuilder.ofNodes(3).links(links), hours);
        Random random = new Random(hours);
        long linkLosses = ring.linkLosses();
        ring.cluster.setFaults(PathSelection.ALL, faults -> faults.withLoss(0.1));
        while (ring.cluster.nowNanos() < hours * 3_600_000 * MS) {
            ring.pause(1 + random.nextInt(3), 500);
            ring.cluster.runFor(random.nextInt(60_000));
        }
        ring.assertUnchanged();
        assertThat(ring.linkLosses()).isEqualTo(linkLosses);
    }

    // ---- ring formation

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 16})
    void aRingFormsInASecond(int nodes) {
        assertThat(new Ring(SimulatedClusterBuilder.ofNodes(nodes), 1).formedMillis)
                .isLessThan(1000);
    }

    /**
     * A node that arrives while the first two are reaching consensus occasionally makes one of them reject the commit
     * token.
     */
    @Test
    void noFormationWaitsForACommitTokenThatNobodyTakes() {
        for (int seed = 0; seed < 300; seed++) {
            SimulatedCluster cluster = SimulatedClusterBuilder.ofNodes(3).build(seed, SimulationObserver.NONE);
            cluster.setFaults(PathSelection.ALL, faults -> faults.withDelay(MS, 20 * MS));
            Random random = new Random(seed);
            cluster.nodes().forEach(node -> cluster.schedule(random.nextInt(300) * MS, node::start));
            assertThat(cluster.runUntilEach(
                            50, () -> Liveness.stragglers(cluster).isEmpty(), 3000))
                    .as("seed %d", seed)
                    .isTrue();
        }
    }
}
