package org.quorate.simulation;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.base.StatusCode;
import org.quorate.simulation.invariant.InvariantChecker;
import org.quorate.simulation.invariant.Liveness;

/** The token waits briefly for the file system, and that weakens no guarantee (docs/internals/ring-optimizations.md). */
class PmxcfsTokenDelayTest {
    private static final byte[] CHANGE = {0, 0};
    private static final byte[] ACK = {0x02, 0x51};
    private static final int CLIENT = 1;
    private static final long REACTION_NANOS = 300_000;

    /** Nodes with a stand-in for the file system. Node 1 makes its next change when the others have acknowledged the last. */
    private static final class Run implements SimulationObserver {
        private final InvariantChecker invariants = new InvariantChecker();
        private final SimulatedCluster cluster;
        private final int[] changes = new int[5];
        private final Set<Integer> acknowledged = new HashSet<>();

        /** Nodes whose file system acknowledges nothing, and is not waited for by the writer. */
        private final Set<Integer> stopped = new HashSet<>();

        /** Whether the writer treats the delivery of its change as a commit, as in a mixed group. */
        private boolean isMixed;

        private int packetsUntilCut = -1;

        Run(SimulatedClusterBuilder plan) {
            cluster = plan.build(1, new CompositeSimulationObserver(List.of(invariants, this)));
            cluster.startAll();
            assertThat(cluster.runUntilEach(
                            5, () -> Liveness.stragglers(cluster).isEmpty(), 60_000))
                    .isTrue();
            for (SimulatedNode node : cluster.nodes()) {
                node.input(running -> assertThat(
                                running.cpgJoin(node.clockNanos(), CLIENT, CLIENT, "pve_dcdb_v1\0".getBytes(US_ASCII)))
                        .isEqualTo(StatusCode.OK));
            }
            cluster.runFor(50);
            react(cluster.node(1), CHANGE);
            cluster.runFor(20);
        }

        private void react(SimulatedNode node, byte[] message) {
            cluster.schedule(
                    cluster.nowNanos() + REACTION_NANOS,
                    () -> node.input(running -> assertThat(
                                    running.cpgSend(node.clockNanos(), CLIENT, message, 0, message.length))
                            .isEqualTo(StatusCode.OK)));
        }

        @Override
        public void onMessage(
                SimulatedNode node, long client, int sender, int pid, byte[] buffer, int offset, int length) {
            boolean isChange = buffer[offset] == CHANGE[0];
            if (isChange) {
                changes[node.nodeId()]++;
                if (!isMixed && !stopped.contains(node.nodeId())) {
                    react(node, ACK);
                }
            } else if (node.nodeId() == 1) {
                acknowledged.add(sender);
            }
            if (node.nodeId() == 1) {
                acknowledged.addAll(stopped);
                if (isMixed ? isChange : acknowledged.containsAll(others())) {
                    acknowledged.clear();
                    react(node, CHANGE);
                }
            }
        }

        @Override
        public void onRingPacketSent(SimulatedNode node, byte[] packet, int offset, int length) {
            if (node.nodeId() == 1 && packetsUntilCut-- == 0) {
                cluster.setFaults((from, to, link) -> from == 1, faults -> faults.withCut(true));
            }
        }

        /** Runs for 200 ms of simulated time, and returns how many changes the writer made. */
        int countChanges() {
            int before = changes[1];
            cluster.runFor(200);
            invariants.throwIfViolated();
            return changes[1] - before;
        }

        double rotationsPerChange() {
            long before = tokens();
            int made = countChanges();
            return (double) (tokens() - before) / made;
        }

        private List<Integer> others() {
            return cluster.nodes().stream().map(SimulatedNode::nodeId).skip(1).toList();
        }

        private long tokens() {
            return cluster.node(1)
                    .node()
                    .stats("stats.srp.orf_token_rx")
                    .firstEntry()
                    .getValue()
                    .asLong();
        }
    }

    private static SimulatedClusterBuilder undelayed() {
        return SimulatedClusterBuilder.ofNodes(3).totem("fast_recovery: no");
    }

    @Test
    void aCommitTakesOneRotation() {
        assertThat(new Run(SimulatedClusterBuilder.ofNodes(3)).rotationsPerChange())
                .isCloseTo(1, within(0.05));
        assertThat(new Run(undelayed()).rotationsPerChange()).isGreaterThan(1.9);
    }

    @Test
    void aShortTokenTimeoutLeavesNoRoomForWaits() {
        assertThat(new Run(SimulatedClusterBuilder.ofNodes(4)
                                .totem("token: 39")
                                .totem("token_coefficient: 0")
                                .totem("token_retransmit: 30")
                                .totem("hold: 30")
                                .totem("consensus: 100"))
                        .rotationsPerChange())
                .isGreaterThan(1.9);
    }

    @Test
    void aStoppedFileSystemIsWaitedForOnlyOnce() {
        Run run = new Run(SimulatedClusterBuilder.ofNodes(3));
        int healthy = run.countChanges();
        run.stopped.add(2);

        assertThat(run.countChanges()).isGreaterThanOrEqualTo(healthy - 2);
    }

    /** The group has just become mixed, so the token still waits, and the writer no longer waits for acknowledgements. */
    @ParameterizedTest(name = "cut after {0} packets")
    @ValueSource(ints = {0, 1, 2, 3, 4, 5})
    void aWriterThatIsCutOffIsOneChangeAheadAsOnCorosync(int packets) {
        Run run = new Run(SimulatedClusterBuilder.ofNodes(3));
        run.isMixed = true;
        run.packetsUntilCut = packets;
        run.cluster.runFor(50);

        run.invariants.throwIfViolated();
        assertThat(run.changes[1] - run.changes[2]).isLessThanOrEqualTo(1);
    }
}
