package org.quorate.simulation;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.base.StatusCode;
import org.quorate.simulation.invariant.InvariantChecker;
import org.quorate.simulation.invariant.Liveness;

/** A node that is cut off delivers no more of its own messages to itself than corosync does: one token visit's worth (docs/internals/ring-optimizations.md). */
class CutOffSenderTest {
    private static final int MAX_MESSAGES = 17;
    private static final long REACTION_NANOS = 50_000;
    private static final int CLIENT = 1;
    private static final int OTHER_CLIENT = 2;

    /** Three nodes. Node 1 sends, and at some point none of its packets arrive any more. */
    private static final class Run implements SimulationObserver {
        private final InvariantChecker invariants = new InvariantChecker();
        private final SimulatedCluster cluster;
        private final int[] messages = new int[4];
        private final int[] packets = new int[4];
        private boolean repliesToItself;
        private int packetsUntilCut = -1;

        Run(SimulatedClusterBuilder plan, String group) {
            cluster = plan.build(1, new CompositeSimulationObserver(List.of(invariants, this)));
            cluster.startAll();
            assertThat(cluster.runUntilEach(
                            5, () -> Liveness.stragglers(cluster).isEmpty(), 60_000))
                    .isTrue();
            cluster.nodes().forEach(node -> join(node, CLIENT, group));
            join(cluster.node(1), OTHER_CLIENT, "other");
            cluster.runFor(50);
        }

        private static void join(SimulatedNode node, int client, String group) {
            node.input(
                    running -> assertThat(running.cpgJoin(node.clockNanos(), client, client, group.getBytes(US_ASCII)))
                            .isEqualTo(StatusCode.OK));
        }

        /** Returns whether node 1 accepted the message. */
        boolean send(int client, byte[] message) {
            SimulatedNode node = cluster.node(1);
            StatusCode[] status = new StatusCode[1];
            node.input(running -> status[0] = running.cpgSend(node.clockNanos(), client, message, 0, message.length));
            return status[0] == StatusCode.OK;
        }

        /** From now on the client sends its next message when the last one has come back. */
        void startChain(int client) {
            repliesToItself = true;
            assertThat(send(client, new byte[8])).isTrue();
        }

        @Override
        public void onMessage(
                SimulatedNode node, long client, int sender, int pid, byte[] buffer, int offset, int length) {
            messages[node.nodeId()] += client == CLIENT ? 1 : 0;
            if (repliesToItself && node.nodeId() == 1) {
                cluster.schedule(cluster.nowNanos() + REACTION_NANOS, () -> startChain((int) client));
            }
        }

        @Override
        public void onRingPacketDelivered(SimulatedNode node, byte[] packet, int offset, int length) {
            packets[node.nodeId()]++;
        }

        @Override
        public void onRingPacketSent(SimulatedNode node, byte[] packet, int offset, int length) {
            if (node.nodeId() == 1 && packetsUntilCut-- == 0) {
                cluster.setFaults((from, to, link) -> from == 1, faults -> faults.withCut(true));
            }
        }

        /** Lets this many more packets of node 1 through, including tokens, and runs until the ring has stalled. */
        void cutAfter(int count) {
            packetsUntilCut = count;
            cluster.runFor(50);
            assertThat(packetsUntilCut).as("the cut has happened").isNegative();
            invariants.throwIfViolated();
        }
    }

    /**
     * Returns the largest number of messages of a request-response chain that only the sender has, over several times
     * of the cut.
     */
    private static int longestChainAhead(SimulatedClusterBuilder plan, String group, boolean otherClientSends) {
        return IntStream.range(0, 6)
                .map(moment -> {
                    Run run = new Run(plan, group);
                    run.startChain(CLIENT);
                    if (otherClientSends) {
                        run.startChain(OTHER_CLIENT);
                    }
                    run.cluster.runFor(10);
                    run.cutAfter(moment);
                    return run.messages[1] - run.messages[2];
                })
                .max()
                .orElseThrow();
    }

    @Test
    void aClientIsOneMessageAheadAsOnCorosync() {
        assertThat(longestChainAhead(SimulatedClusterBuilder.ofNodes(3).totem("fast_recovery: no"), "any", false))
                .isOne();
        assertThat(longestChainAhead(SimulatedClusterBuilder.ofNodes(3), "any", false))
                .isOne();
    }

    /** If the cut falls between the token and the packets that follow it, the token comes back once more. */
    @Test
    void packetsThatFollowTheTokenDoNotAddToTheNextVisit() {
        byte[] message = new byte[60_000];
        int most = 0;
        for (int moment = 0; moment <= MAX_MESSAGES + 1; moment += 2) {
            Run run = new Run(SimulatedClusterBuilder.ofNodes(3), "any");
            while (run.send(CLIENT, message)) {
                // This fills the send queue, which holds enough for three visits.
            }
            run.cutAfter(moment);
            most = Math.max(most, run.packets[1] - run.packets[2]);
        }
        assertThat(most).isBetween(MAX_MESSAGES / 2, MAX_MESSAGES);
    }
}
