package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.config.key.TotemKeys.HOLD_MS;
import static org.quorate.config.key.TotemKeys.JOIN_MS;

import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.config.TotemParameters;
import org.quorate.config.cmap.CmapValue;
import org.quorate.simulation.QuorumReportRecorder.Verdict;
import org.quorate.simulation.SimulatedCluster.PathSelection;
import org.quorate.simulation.invariant.Liveness;

/** The guarantees of docs/internals/failure-detection.md where an exit notice or a lease meets a second fault or a quorum option. */
class CombinedFaultsTest {
    private static final long MS = 1_000_000;
    private static final String LEASE = "silence_timeout: 1200";

    /** A crash without a notice is what corosync sees of {@code kill -9}. */
    private static void assertNoticeAddsNoOverlap(Function<Consumer<SimulatedNode>, Long> overlapMs) {
        long unannounced = overlapMs.apply(SimulatedNode::crashProcessAndWatcher);
        assertThat(overlapMs.apply(SimulatedNode::crashProcess))
                .as("ms with two quorate sides; %d without the notice", unannounced)
                .isLessThanOrEqualTo(Math.max(0, unannounced) + 100);
    }

    @Test
    void aNoticeDoesNotProlongTheQuorumOfANodeThatCannotSend() {
        assertNoticeAddsNoOverlap(crash -> {
            QuorumReportRecorder ring = new QuorumReportRecorder(SimulatedClusterBuilder.ofNodes(5));
            ring.cut((from, _, _) -> from == 4);
            ring.cluster.runFor(300);
            crash.accept(ring.cluster.node(5));
            return ring.overlapMs(4);
        });
    }

    @Test
    void norDoesItAmongThreeNodesWhenTheCrashedOneIsRestarted() {
        assertNoticeAddsNoOverlap(crash -> {
            QuorumReportRecorder ring = new QuorumReportRecorder(SimulatedClusterBuilder.ofNodes(3));
            ring.cut((from, _, _) -> from == 3);
            ring.cluster.runFor(300);
            crash.accept(ring.cluster.node(2));
            ring.cluster.runFor(3000);
            ring.cluster.node(2).start();
            return ring.overlapMs(3);
        });
    }

    @Test
    void aMemberThatMissesTheNoticeEvictsNoLivingNodeEarly() {
        assertNoticeAddsNoOverlap(crash -> {
            QuorumReportRecorder ring = new QuorumReportRecorder(SimulatedClusterBuilder.ofNodes(5));
            ring.cut((from, to, _) -> from == 4 || to == 4);
            ring.cluster.runFor(300);
            ring.cluster.node(2).reject(100 * MS, false);
            crash.accept(ring.cluster.node(5));
            return ring.overlapMs(4);
        });
    }

    /**
     * Each seed picks a node that is cut off in one or both directions, another that crashes after that, perhaps a third that
     * misses the notice, and perhaps a restart.
     */
    @ParameterizedTest
    @MethodSource("seeds")
    void aNoticeAddsNoOverlapToAnyCut(int seed) {
        assertNoticeAddsNoOverlap(crash -> {
            SplittableRandom random = new SplittableRandom(seed);
            int size = random.nextInt(3) == 0 ? 3 : 5;
            int victim = random.nextInt(size) + 1;
            int crashed = (victim + random.nextInt(size - 1)) % size + 1;
            int unaware = random.nextInt(2 * size) + 1;
            int direction = random.nextInt(3);
            QuorumReportRecorder ring = new QuorumReportRecorder(SimulatedClusterBuilder.ofNodes(size));
            ring.cluster.runFor(random.nextInt(1000));
            ring.cut((from, to, _) -> (direction != 0 && from == victim) || (direction != 1 && to == victim));
            ring.cluster.runFor(random.nextInt(random.nextBoolean() ? 1000 : 6000));
            ring.cut((from, to, _) -> from == crashed && to == unaware);
            crash.accept(ring.cluster.node(crashed));
            ring.cluster.runFor(200 + random.nextInt(4000));
            if (unaware != victim) {
                ring.cluster.setFaults(
                        (from, to, _) -> from == crashed && to == unaware, faults -> faults.withCut(false));
            }
            if (size == 3 || random.nextBoolean()) {
                ring.cluster.node(crashed).start();
            }
            return ring.overlapMs(victim);
        });
    }

    /** Returns the seeds. {@code -Dsimulation.combinations} sets their number. */
    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("simulation.combinations", 40));
    }

    @ParameterizedTest(name = "notice: {0}")
    @ValueSource(booleans = {false, true})
    void theHealthyNodeKeepsQuorumWhenTheCrashedOneIsBackInTime(boolean isAnnounced) {
        QuorumReportRecorder ring = new QuorumReportRecorder(SimulatedClusterBuilder.ofNodes(3));
        ring.cut((from, to, _) -> from == 3 || to == 3);
        ring.cluster.runFor(300);
        if (isAnnounced) {
            ring.cluster.node(2).crashProcess();
        } else {
            ring.cluster.node(2).crashProcessAndWatcher();
        }
        ring.cluster.runFor(3000);
        ring.cluster.node(2).start();
        ring.cluster.runFor(30_000);
        assertThat(ring.verdicts)
                .filteredOn(verdict -> verdict.nodeId() == 1)
                .isNotEmpty()
                .allMatch(Verdict::isQuorate);
    }

    /**
     * corosync needs the ping timeout of 500 ms and at most one tick of 200 ms. On a link that stays up for longer, the node hears the other's
     * joins, and keeps its quorum while it waits for a commit token. The drift moves the two nodes' pings through all phases.
     */
    @Test
    void leaseRenewalsDoNotKeepUpTheLinkOfANodeThatCannotSend() {
        for (int waitMs = 0; waitMs < 11_000; waitMs += 250) {
            QuorumReportRecorder ring = new QuorumReportRecorder(
                    SimulatedClusterBuilder.ofNodes(2).totem("token: 1000").totem("silence_timeout: 500"));
            ring.cluster.node(1).driftClock(-18_000);
            ring.cluster.runFor(waitMs);
            assertThat(ring.nodesWithDeadLinks).isEmpty();
            ring.cut((from, _, _) -> from == 1);
            ring.cluster.runFor(700);
            assertThat(ring.nodesWithDeadLinks).as("cut after %d ms", waitMs).contains(1);
        }
    }

    /** Six tries take longer than these token timeouts leave, so the link is still up when the others' joins arrive. */
    @ParameterizedTest(name = "token {0} ms, round trip {1} ms")
    @CsvSource({"500, 0", "1000, 20", "1000, 50", "3650, 150"})
    void aSlowPathDoesNotProlongTheQuorumOfANodeThatCannotSend(int tokenMs, int roundTripMs) {
        for (int waitMs = 0; waitMs < 1200; waitMs += 50) {
            QuorumReportRecorder ring = new QuorumReportRecorder(SimulatedClusterBuilder.ofNodes(3)
                    .totem("token: " + tokenMs)
                    .totem("token_coefficient: 0"));
            ring.cluster.setFaults((_, _, _) -> true, faults -> faults.withDelay(roundTripMs * MS / 2, 0));
            assertMutedNodeLosesQuorumInTime(ring, 5000 + waitMs, 0);
        }
    }

    /** Pings that are repeated on a path that has just become slow raise its mean latency. */
    @ParameterizedTest(name = "round trip {0} ms")
    @ValueSource(ints = {800, 900})
    void aDistantNodeThatCannotSendKeepsQuorumNoLongerThanWithCorosync(int roundTripMs) {
        for (int waitMs = 0; waitMs < 1200; waitMs += 100) {
            QuorumReportRecorder ring = new QuorumReportRecorder(SimulatedClusterBuilder.ofNodes(3));
            ring.cluster.setFaults(
                    (from, to, _) -> from == 1 || to == 1, faults -> faults.withDelay(roundTripMs * MS / 2, 0));
            assertMutedNodeLosesQuorumInTime(ring, 8000 + waitMs, roundTripMs / 2);
        }
    }

    private static void assertMutedNodeLosesQuorumInTime(QuorumReportRecorder ring, int cutAfterMs, int graceMs) {
        ring.settle(cutAfterMs);
        ring.cut((from, _, _) -> from == 1);
        TotemParameters totem = ring.cluster.node(1).configuration().totem();
        assertThat(ring.overlapMs(1))
                .as("cut after %d ms", cutAfterMs)
                .isLessThanOrEqualTo(totem.get(HOLD_MS) + totem.get(JOIN_MS) + graceMs);
    }

    /** The cuts cover both rounds of the commit token. Five nodes have a token timeout of 4950 ms. */
    @Test
    void aCutWhileTheNewRingIsCommittedCostsLessThanATokenTimeout() {
        for (long micros = 0; micros <= 900; micros += 150) {
            QuorumReportRecorder ring = new QuorumReportRecorder(SimulatedClusterBuilder.ofNodes(5));
            ring.cluster.node(5).crashProcessAndWatcher();
            ring.cluster.runFor(2500);
            ring.cluster.node(5).sendLastExitNotice();
            ring.cluster.runForNanos(micros * 1000);
            ring.cut((from, _, _) -> from == 2);
            assertThat(ring.overlapMs(2)).as("cut after %d µs", micros).isLessThan(4950);
        }
    }

    @ParameterizedTest(name = "fast_failover: {0}")
    @ValueSource(strings = {"no", "yes"})
    void aNoticeThatCostsQuorumMakesWaitForAllWaitForTheAbsentNode(String fastFailover) {
        QuorumReportRecorder ring = new QuorumReportRecorder(SimulatedClusterBuilder.ofNodes(3)
                .totem("fast_failover: " + fastFailover)
                .quorum("wait_for_all: 1"));
        ring.cluster.node(3).shutDown();
        ring.settle(5000);
        ring.cluster.node(2).crashProcess();
        ring.cluster.runFor(1500);
        ring.cluster.node(2).start();
        ring.cluster.runFor(30_000);
        assertThat(ring.cluster.node(1).node().quorumStatus().quorate()).isEqualTo(fastFailover.equals("no"));
    }

    @Test
    void theLeaveMessageOfAnEarlierProcessEndsNoLease() {
        QuorumReportRecorder ring =
                new QuorumReportRecorder(SimulatedClusterBuilder.ofNodes(3).totem("silence_timeout: 6000"));
        ring.cluster.capture(50 * MS);
        ring.cluster.node(3).shutDown();
        ring.cluster.runFor(3000);
        ring.cluster.node(3).start();
        ring.settle(20_000);
        ring.cut((_, to, _) -> to == 3);
        ring.set(1, "runtime.force_gather", CmapValue.string("yes"));
        ring.cluster.runFor(50);
        ring.cluster.replay();
        assertThat(ring.overlapMs(3)).isNegative();
    }

    @Test
    void anExpiredLeaseMakesWaitForAllWaitForTheAbsentNode() {
        QuorumReportRecorder ring = new QuorumReportRecorder(
                SimulatedClusterBuilder.ofNodes(3).totem(LEASE).quorum("wait_for_all: 1"));
        ring.cluster.node(3).shutDown();
        ring.settle(5000);
        ring.pause(2, 2000);
        ring.cluster.runFor(30_000);
        assertThat(ring.cluster.node(1).node().quorumStatus().quorate()).isFalse();
        ring.cluster.node(3).start();
        ring.cluster.runFor(10_000);
        assertThat(ring.cluster.node(1).node().quorumStatus().quorate()).isTrue();
    }

    /** Node 1 answers pings as corosync does. */
    @Test
    void aStalledNodeGivesUpQuorumIfAMajorityHasLeases() {
        QuorumReportRecorder ring = new QuorumReportRecorder(SimulatedClusterBuilder.ofNodes(5));
        for (int id = 2; id <= 5; id++) {
            ring.set(id, "totem.silence_timeout", CmapValue.u32(1200));
        }
        ring.settle(3000);
        ring.pause(4, 2000);
        ring.cluster.runFor(10_000);
        assertThat(ring.verdicts)
                .filteredOn(verdict -> !verdict.isQuorate())
                .extracting(Verdict::nodeId)
                .containsOnly(4);
        assertThat(Liveness.stragglers(ring.cluster)).isEmpty();
    }

    @Test
    void aNodeThatStartsHoldsUpARingThatLacksAnotherForOneTerm() {
        QuorumReportRecorder ring =
                new QuorumReportRecorder(SimulatedClusterBuilder.ofNodes(5).totem("silence_timeout: 5000"));
        ring.cluster.node(5).shutDown();
        ring.settle(10_000);
        ring.cluster.node(4).shutDown();
        ring.settle(10_000);
        ring.cluster.node(4).start();
        ring.cluster.runFor(3000);
        assertThat(ring.cluster.node(1).node().services().gate().isInSync()).isTrue();
        ring.cluster.runFor(3000);
        assertThat(ring.cluster.node(1).node().services().gate().isInSync()).isFalse();
    }

    @Test
    void aMemberThatFailsWhileTheRingIsHeldUpCostsQuorumForAWhile() {
        QuorumReportRecorder ring =
                new QuorumReportRecorder(SimulatedClusterBuilder.ofNodes(5).totem("silence_timeout: 5000"));
        ring.cluster.node(5).shutDown();
        ring.cluster.node(4).shutDown();
        ring.settle(10_000);
        ring.cluster.node(4).start();
        ring.cluster.runFor(3000);
        ring.cluster.node(3).crash();
        ring.cluster.runFor(15_000);
        assertThat(ring.verdicts)
                .filteredOn(verdict -> verdict.nodeId() == 1)
                .extracting(Verdict::isQuorate)
                .startsWith(false)
                .endsWith(true);
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 400})
    void aTimeoutOfTwoRoundTripsAndHalfASecondKeepsQuorum(int roundTripMs) {
        QuorumReportRecorder ring = new QuorumReportRecorder(
                SimulatedClusterBuilder.ofNodes(3).totem("silence_timeout: " + (2 * roundTripMs + 500)));
        ring.cluster.setFaults(PathSelection.ALL, faults -> faults.withDelay(roundTripMs * MS / 2, 0));
        ring.cluster.runFor(20_000);
        assertThat(ring.verdicts).isEmpty();
    }
}
