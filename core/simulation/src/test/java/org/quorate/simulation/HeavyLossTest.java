package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.config.cmap.CmapValue;
import org.quorate.simulation.QuorumReportRecorder.Verdict;
import org.quorate.simulation.SimulatedCluster.PathSelection;

/**
 * Tests what docs/internals/failure-detection.md#links says about paths that lose most of their packets, for both safety and
 * availability.
 */
class HeavyLossTest {
    private static final int SEEDS = 60;

    /** Node 1 is always on the side that must lose quorum. */
    static Stream<Arguments> splits() {
        PathSelection fromOne = (from, _, _) -> from == 1;
        PathSelection fromMinority = (from, to, _) -> from <= 2 && to > 2;
        PathSelection fromHeavyNode = (from, _, _) -> from == 3;
        return Stream.of(
                argumentSet("one of three", 3, 1, fromOne),
                argumentSet("two of five", 5, 1, fromMinority),
                argumentSet("more nodes with fewer votes", 3, 3, fromHeavyNode));
    }

    /**
     * Single runs differ either way, and corosync's timing is weakest at other loss rates than Quorate's. So the test compares how often the
     * overlap is longer than half a token timeout, with 80 to 96 % loss. Both timings get the same seeds.
     */
    @ParameterizedTest
    @MethodSource("splits")
    void aMinorityKeepsQuorumTooLongNoMoreOftenThanWithCorosync(int nodes, int votesOfNode3, PathSelection lossy) {
        SimulatedClusterBuilder repeating =
                SimulatedClusterBuilder.ofNodes(nodes).votes(3, votesOfNode3);
        SimulatedClusterBuilder corosync =
                SimulatedClusterBuilder.ofNodes(nodes).votes(3, votesOfNode3).totem("fast_recovery: no");
        long ours = longOverlaps(repeating, lossy);
        long theirs = longOverlaps(corosync, lossy);
        System.out.printf(
                "%d nodes, node 3 with %d votes: a long overlap in %d of %d runs, and in %d with corosync's timing%n",
                nodes, votesOfNode3, ours, SEEDS, theirs);
        assertThat(ours).isLessThanOrEqualTo(theirs);
    }

    private static long longOverlaps(SimulatedClusterBuilder plan, PathSelection lossy) {
        return IntStream.range(0, SEEDS)
                .filter(seed -> {
                    QuorumReportRecorder ring = new QuorumReportRecorder(plan, seed);
                    ring.settle(seed * 30L);
                    ring.lose(lossy, 0.8 + seed % 5 * 0.04);
                    return ring.overlapIfEvictedMs(1) > 1825;
                })
                .count();
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(ints = {1, 2, 3, 4})
    void aNodeThatLosesHalfInBothDirectionsStaysAMember(int seed) {
        QuorumReportRecorder ring = new QuorumReportRecorder(SimulatedClusterBuilder.ofNodes(5), seed);
        ring.lose((from, to, _) -> from == 1 || to == 1, 0.5);
        ring.cluster.runFor(4000);
        ring.cluster.node(5).shutDown();
        ring.cluster.runFor(30_000);
        assertThat(ring.verdicts)
                .isNotEmpty()
                .allMatch(verdict -> verdict.members().contains(1));
    }

    /** The survivors wait a whole consensus timeout for the dead node, so the minority timeout expires on all of them. */
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(ints = {1, 2, 3, 4})
    void aPowerFailureCostsNoQuorumWhileAllPathsLoseAThird(int seed) {
        QuorumReportRecorder ring = new QuorumReportRecorder(SimulatedClusterBuilder.ofNodes(3), seed);
        ring.lose(PathSelection.ALL, 0.33);
        ring.cluster.runFor(4000);
        ring.cluster.node(3).crash();
        ring.cluster.runFor(30_000);
        assertThat(ring.verdicts).isNotEmpty().allMatch(Verdict::isQuorate);
    }

    /** Node 2 agrees to the gather and then stalls past the consensus timeout. corosync gives it a second timeout. */
    @ParameterizedTest(name = "stalls {0} ms after the power failure")
    @ValueSource(ints = {4000, 4500, 6000})
    void aNodeThatStallsDuringTheGatherIsNotEvictedAtTheFirstTimeout(int stallsAfterMs) {
        QuorumReportRecorder ring = new QuorumReportRecorder(SimulatedClusterBuilder.ofNodes(3));
        ring.cluster.node(3).crash();
        ring.cluster.runFor(stallsAfterMs);
        ring.pause(2, 10_000 - stallsAfterMs);
        ring.cluster.runFor(20_000);
        assertThat(ring.verdicts)
                .filteredOn(verdict -> verdict.nodeId() == 1)
                .isNotEmpty()
                .allMatch(Verdict::isQuorate);
    }

    /** A node that has agreed to a gather has a token timeout to take the commit token, however short the consensus timeout is. */
    @ParameterizedTest(name = "stalls {0} µs after the gather began")
    @ValueSource(ints = {3500, 4500, 6500, 8500})
    void aShortConsensusTimeoutDoesNotEvictANodeThatAgreedAndStalls(long stallsAfterMicros) {
        QuorumReportRecorder ring = new QuorumReportRecorder(SimulatedClusterBuilder.ofNodes(2)
                .quorum("two_node: 1")
                .totem("token: 10000")
                .totem("consensus: 1000"));
        ring.cluster.setFaults(PathSelection.ALL, faults -> faults.withDelay(1_000_000, 0));
        ring.set(2, "runtime.force_gather", CmapValue.string("yes"));
        ring.cluster.runForNanos(stallsAfterMicros * 1000);
        ring.cluster.node(1).pause();
        ring.cluster.runFor(8000);
        assertThat(ring.verdicts).allMatch(verdict -> verdict.members().contains(1));
    }
}
