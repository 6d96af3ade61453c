package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.base.RingId;
import org.quorate.config.cmap.CmapValue;
import org.quorate.engine.QuorumView;
import org.quorate.simulation.SimulatedCluster.PathSelection;
import org.quorate.simulation.invariant.InvariantChecker;
import org.quorate.simulation.invariant.Liveness;

/**
 * Tests what counts as proof of a crash and what does not (docs/internals/failure-detection.md#daemon-crash), with default timeouts
 * and in virtual time.
 */
class ExitNoticeTest {
    private static final long MS = 1_000_000;
    private static final SimulatedClusterBuilder THREE = SimulatedClusterBuilder.ofNodes(3);

    /** A ring that has formed. Each seed leaves it at a different phase of its heartbeats. */
    private static final class Ring {
        final InvariantChecker invariants = new InvariantChecker();
        final OrderHistory history = new OrderHistory();
        final SimulatedCluster cluster;

        Ring(SimulatedClusterBuilder plan, int seed) {
            cluster = plan.build(seed, new CompositeSimulationObserver(List.of(history, invariants)));
            cluster.startAll();
            awaitAll();
            cluster.nodes().forEach(history::join);
            cluster.runFor(2000 + seed * 137L);
        }

        QuorumView view(int id) {
            return cluster.node(id).node().quorumStatus();
        }

        /** Returns the time it took in ms. */
        long await(BooleanSupplier condition) {
            long begin = cluster.nowNanos();
            assertThat(cluster.runUntilEach(5, condition, 60_000)).isTrue();
            invariants.throwIfViolated();
            return (cluster.nowNanos() - begin) / MS;
        }

        void awaitAll() {
            await(() -> Liveness.stragglers(cluster).isEmpty());
        }

        long awaitMembers(int id, int count) {
            return await(() -> view(id).members().size() == count);
        }

        void talk(long millis) {
            for (long left = millis; left > 0; left -= 10) {
                cluster.nodes().stream().filter(SimulatedNode::isRunning).forEach(node -> history.send(node, 1, 100));
                cluster.runFor(10);
            }
        }

        /** Returns whether every node still has this ring after all timeouts have expired. */
        boolean keeps(RingId ring) {
            cluster.runFor(15_000);
            invariants.throwIfViolated();
            return cluster.nodes().stream()
                    .allMatch(node -> view(node.nodeId()).ringId().equals(ring));
        }
    }

    @ParameterizedTest
    @CsvSource({"100, false", "300, true", "1000, false", "1000, true", "2500, false", "2500, true"})
    void aShortRejectOnOneNodeOrOnAllChangesNothing(int millis, boolean outgoing) {
        for (int seed = 0; seed < 16; seed++) {
            Ring ring = new Ring(THREE, seed);
            RingId before = ring.view(1).ringId();
            List<Integer> ids = seed % 4 == 0 ? List.of(1, 2, 3) : List.of(seed % 4);
            ids.forEach(id -> ring.cluster.node(id).reject(millis * MS, outgoing));
            ring.talk(seed % 8 < 4 ? 0 : millis);
            assertThat(ring.keeps(before)).as("seed %d", seed).isTrue();
        }
    }

    /** Only the representative needs the joins of all members, so another member may never see some of them. */
    @ParameterizedTest(name = "node {0} crashes")
    @ValueSource(ints = {2, 3})
    void aCrashIsAnnouncedThoughJoinsWereLostWhenTheRingFormed(int id) {
        for (int seed = 0; seed < 20; seed++) {
            SimulatedCluster cluster = THREE.build(seed, new InvariantChecker());
            cluster.setFaults((from, to, link) -> from == 2 && to == 3, faults -> faults.withLoss(0.6));
            cluster.startAll();
            assertThat(cluster.runUntilEach(
                            5, () -> Liveness.stragglers(cluster).isEmpty(), 300_000))
                    .isTrue();
            cluster.setFaults((from, to, link) -> true, faults -> faults.withLoss(0));
            cluster.runFor(15_000);

            cluster.node(id).crashProcess();

            assertThat(cluster.runUntilEach(
                            5,
                            () -> cluster.node(1)
                                            .node()
                                            .quorumStatus()
                                            .members()
                                            .size()
                                    == 2,
                            500))
                    .as("seed %d", seed)
                    .isTrue();
        }
    }

    @Test
    void aRejectWhileThePathMtuIsMeasuredDoesNotNarrowIt() {
        for (int seed = 0; seed < 3; seed++) {
            Ring ring = new Ring(THREE, seed);
            String key = "stats.knet.node2.link0.mtu";
            long mtu = ring.cluster
                    .node(1)
                    .node()
                    .stats(key)
                    .firstEntry()
                    .getValue()
                    .asLong();
            ring.cluster.node(1).reject(1000 * MS, true);
            for (int step = 0; step < 300; step++) {
                ring.talk(10);
                assertThat(ring.cluster
                                .node(1)
                                .node()
                                .stats(key)
                                .firstEntry()
                                .getValue()
                                .asLong())
                        .isEqualTo(mtu);
            }
        }
    }

    @Test
    void withoutANoticeTheTimeoutsDecide() {
        Ring ring = new Ring(THREE, 1);
        ring.talk(100);
        ring.cluster.node(3).crashProcessAndWatcher();
        assertThat(ring.awaitMembers(1, 2)).isBetween(8000L, 8200L);
    }

    @Test
    void aNoticeCountsAfterIcmpErrorsHaveTakenTheLinksDown() {
        Ring ring = new Ring(THREE, 1);
        ring.cluster.node(3).crashProcessAndWatcher();
        ring.talk(1500);
        assertThat(ring.cluster.node(1).node().hosts().getLast().reachable()).isFalse();
        ring.cluster.node(3).sendLastExitNotice();
        assertThat(ring.awaitMembers(1, 2)).isLessThan(50);
    }

    @Test
    void theNewRingDoesNotWaitForTheLeaseOfAProcessThatHasExited() {
        Ring ring = new Ring(SimulatedClusterBuilder.ofNodes(3).totem("silence_timeout: 3000"), 1);
        ring.cluster.node(3).crashProcess();
        assertThat(ring.await(
                        () -> ring.view(1).quorate() && ring.view(1).members().size() == 2))
                .isLessThan(50);
    }

    @Test
    void aNoticeGetsThroughLoss() {
        for (int seed = 0; seed < 10; seed++) {
            Ring ring = new Ring(THREE, seed);
            ring.cluster.setFaults(PathSelection.ALL, faults -> faults.withLoss(0.2));
            ring.cluster.node(3).crashProcess();
            assertThat(ring.awaitMembers(1, 2)).isLessThan(500);
        }
    }

    @ParameterizedTest(name = "all state wiped: {0}")
    @ValueSource(booleans = {false, true})
    void aReplayEvictsNoLaterProcessInAnyStateOfTheRing(boolean wiped) {
        Ring ring = new Ring(THREE, 1);
        SimulatedNode victim = ring.cluster.node(3);
        victim.crashProcess();
        for (SimulatedNode node : wiped ? ring.cluster.nodes() : List.of(victim)) {
            node.crash();
            node.loseDisk();
        }
        ring.cluster.runFor(1000);
        ring.cluster.nodes().stream().filter(node -> !node.isRunning()).forEach(SimulatedNode::start);
        for (int millis = 0; millis < 2000; millis++) {
            victim.sendLastExitNotice();
            ring.cluster.runFor(1);
        }
        ring.awaitAll();
        RingId again = ring.view(1).ringId();
        // A ping with a different number makes the peers treat the notice's ping as a restart again.
        ring.cluster.runFor(2000);
        victim.sendLastExitNotice();
        assertThat(ring.keeps(again)).isTrue();

        ring.cluster.node(2).pause();
        ring.cluster
                .node(1)
                .input(node -> node.setCmap(
                        ring.cluster.node(1).clockNanos(), "runtime.force_gather", CmapValue.string("yes")));
        ring.cluster.runFor(100);
        victim.sendLastExitNotice();
        ring.cluster.runFor(100);
        ring.cluster.node(2).resume();
        ring.await(() -> !ring.view(1).ringId().equals(again));
        assertThat(ring.view(1).members()).hasSize(3);
    }

    /** Node 5 crashes on either side of a partition that cuts node 4 off, and only its side gets the notice. */
    @ParameterizedTest
    @CsvSource({"true, 0", "true, 2000", "true, 6000", "false, 0", "false, 2000", "false, 6000"})
    void aNoticeDoesNotMoveTheTimeoutsOfALivingNode(boolean withMajority, int afterMillis) {
        for (int observed : List.of(1, 4)) {
            long announced = millisToNewRing(observed, withMajority, afterMillis, SimulatedNode::crashProcess);
            long unannounced =
                    millisToNewRing(observed, withMajority, afterMillis, SimulatedNode::crashProcessAndWatcher);
            assertThat(announced).as("node %d", observed).isCloseTo(unannounced, within(100L));
        }
    }

    private static long millisToNewRing(
            int observed, boolean withMajority, int afterMillis, Consumer<SimulatedNode> crash) {
        Ring ring = new Ring(
                SimulatedClusterBuilder.ofNodes(5).totem("token_coefficient: 0").totem("token: 3650"), 1);
        ring.talk(100);
        ring.cluster.partition(
                withMajority ? List.of(List.of(1, 2, 3, 5), List.of(4)) : List.of(List.of(1, 2, 3), List.of(4, 5)));
        ring.cluster.runFor(afterMillis);
        crash.accept(ring.cluster.node(5));
        return ring.awaitMembers(observed, observed == 1 ? 3 : 1);
    }
}
