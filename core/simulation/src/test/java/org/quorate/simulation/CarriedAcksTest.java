package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.base.StatusCode;
import org.quorate.base.wire.Endian;
import org.quorate.clusterfs.commit.CommitAck;
import org.quorate.clusterfs.commit.SharedAck;
import org.quorate.clusterfs.message.DcdbExtensionMessage;
import org.quorate.clusterfs.message.PmxcfsGroup;
import org.quorate.clusterfs.message.SyncEpoch;
import org.quorate.engine.NodeInput;
import org.quorate.engine.recording.DamagedRecordingException;
import org.quorate.engine.recording.RecordedClientReplayer;
import org.quorate.engine.recording.Recording;
import org.quorate.engine.recording.RecordingRedactor;
import org.quorate.engine.recording.Replay;
import org.quorate.engine.recording.ReplayWatcher;
import org.quorate.simulation.invariant.Liveness;

/** Tests what the daemons do with the acknowledgements of stand-ins for pmxcfs (spec 60 §4.10). */
class CarriedAcksTest {
    private static final int CLIENT = 1;
    private static final byte[] CHANGE = {0, 0};
    private static final byte[] ALIVE = DcdbExtensionMessage.alive(0);
    private static final byte[] EARLIER_ALIVE = Arrays.copyOf(ALIVE, ALIVE.length - 1);
    private static final String HASH = "DERIVED!";

    private static final class Ring implements SimulationObserver {
        private final SimulatedCluster cluster;

        /** What node 1 has received. */
        private final List<String> received = new ArrayList<>();

        private final List<Integer> signsOfLife = new ArrayList<>();

        /** How long the stand-ins take to acknowledge a change; 0 if the test does that. */
        private long acknowledgesAfterNanos;

        Ring(SimulatedClusterBuilder plan, int members) {
            cluster = plan.build(1, this);
            cluster.startAll();
            assertThat(cluster.runUntilEach(
                            5, () -> Liveness.stragglers(cluster).isEmpty(), 60_000))
                    .isTrue();
            IntStream.rangeClosed(1, members).forEach(node -> join(node, ALIVE));
            assertThat(settle()).isEmpty();
        }

        void join(int nodeId, byte[] alive) {
            SimulatedNode node = cluster.node(nodeId);
            node.input(running -> assertThat(
                            running.cpgJoin(node.clockNanos(), CLIENT, CLIENT, PmxcfsGroup.DCDB.cpgName()))
                    .isEqualTo(StatusCode.OK));
            send(nodeId, alive);
        }

        void send(int nodeId, byte[] message) {
            SimulatedNode node = cluster.node(nodeId);
            node.input(running -> assertThat(running.cpgSend(node.clockNanos(), CLIENT, message, 0, message.length))
                    .isEqualTo(StatusCode.OK));
        }

        void acknowledge(long position, int... nodeIds) {
            long hash = Endian.LITTLE.getLong(HASH.getBytes(StandardCharsets.US_ASCII), 0);
            byte[] body = new CommitAck(position, hash, 0).encode();
            for (int nodeId : nodeIds) {
                send(nodeId, new DcdbExtensionMessage(DcdbExtensionMessage.ACK, SyncEpoch.NONE, body).encode(0));
            }
        }

        /** Runs for less than the time for which an idle token is held, and returns what node 1 has received meanwhile. */
        List<String> settle() {
            received.clear();
            cluster.runFor(150);
            return received;
        }

        @Override
        public void onMessage(
                SimulatedNode node, long client, int sender, int pid, byte[] buffer, int offset, int length) {
            int type = Endian.LITTLE.getU16(buffer, offset);
            if (type == 0 && acknowledgesAfterNanos > 0) {
                cluster.schedule(cluster.nowNanos() + acknowledgesAfterNanos, () -> acknowledge(2, node.nodeId()));
            }
            if (node.nodeId() != 1) {
                return;
            }
            if (type == DcdbExtensionMessage.ALIVE) {
                signsOfLife.add(sender);
                return;
            }
            if (type != DcdbExtensionMessage.ACK_BUNDLE && type != DcdbExtensionMessage.ACK_PREVIEW) {
                received.add((type == DcdbExtensionMessage.ACK ? "ack of " : "change of ") + sender);
                return;
            }
            byte[] body = Arrays.copyOfRange(buffer, offset + EARLIER_ALIVE.length, offset + length);
            received.add((type == DcdbExtensionMessage.ACK_BUNDLE ? "bundle of " : "preview of ")
                    + SharedAck.decodeBundle(body, SyncEpoch.NONE).orThrow().stream()
                            .mapToInt(shared -> shared.senders().size())
                            .sum());
        }
    }

    @Test
    void anIdleRingBundlesWithoutAWriterAndBesideANodeWithoutPmxcfs() {
        Ring ring = new Ring(SimulatedClusterBuilder.ofNodes(4), 3);
        ring.acknowledge(1, 1, 2, 3);

        assertThat(ring.settle()).containsExactly("bundle of 3");
    }

    @Test
    void theTokenWaitsForSlowMembersAndTheWriterSeesTheirAcknowledgementsFirst() {
        Ring ring = new Ring(SimulatedClusterBuilder.ofNodes(5), 5);
        ring.acknowledge(1, 1, 2, 3, 4, 5);
        assertThat(ring.settle()).containsExactly("bundle of 5");
        ring.acknowledgesAfterNanos = 3_000_000;
        ring.send(1, CHANGE);

        assertThat(ring.settle()).containsExactly("change of 1", "preview of 4", "bundle of 5");
    }

    @ParameterizedTest
    @CsvSource({"100, bundle of 3", "3000, change of 1"})
    void theTokenWaitsForASlowWriterOnlyAfterASlowRotation(long ackMicros, String next) {
        Ring ring = new Ring(SimulatedClusterBuilder.ofNodes(3), 3);
        ring.acknowledge(1, 1, 2, 3);
        assertThat(ring.settle()).containsExactly("bundle of 3");
        ring.acknowledgesAfterNanos = ackMicros * 1000;
        ring.send(1, CHANGE);
        assertThat(ring.cluster.runUntil(() -> ring.received.contains("preview of 2"), 100))
                .isTrue();
        ring.cluster.schedule(ring.cluster.nowNanos() + 2_500_000, () -> ring.send(1, CHANGE));

        assertThat(ring.settle()).startsWith(next);
    }

    @Test
    void nothingIsBundledWhileAMemberIsOfAnEarlierRelease() {
        Ring ring = new Ring(SimulatedClusterBuilder.ofNodes(3), 2);
        ring.join(3, EARLIER_ALIVE);
        assertThat(ring.settle()).isEmpty();
        ring.acknowledge(1, 1, 2, 3);
        assertThat(ring.settle()).containsExactlyInAnyOrder("ack of 1", "ack of 2", "ack of 3");

        SimulatedNode earlier = ring.cluster.node(3);
        earlier.input(running -> running.cpgDisconnect(earlier.clockNanos(), CLIENT));
        assertThat(ring.settle()).isEmpty();
        ring.acknowledge(2, 1, 2);
        assertThat(ring.settle()).containsExactly("bundle of 2");
    }

    @Test
    void nothingIsBundledInARingThatMayHaveCorosync() {
        Ring ring = new Ring(SimulatedClusterBuilder.ofNodes(2).totem("fast_recovery: no"), 2);
        ring.acknowledge(1, 1, 2);

        assertThat(ring.settle()).containsExactlyInAnyOrder("ack of 1", "ack of 2");
    }

    @Test
    void anAcknowledgementStaysBehindAQueuedMessage() {
        Ring ring = new Ring(SimulatedClusterBuilder.ofNodes(3), 3);
        ring.send(2, CHANGE);
        ring.acknowledge(1, 2);

        assertThat(ring.settle()).containsExactly("change of 2", "ack of 2");
    }

    @Test
    void aRepeatedSignOfLifeIsMulticastOnlyForAnEarlierRelease() {
        Ring ring = new Ring(SimulatedClusterBuilder.ofNodes(3), 1);
        ring.join(2, ALIVE);
        ring.join(3, EARLIER_ALIVE);
        ring.send(2, ALIVE);
        ring.send(3, EARLIER_ALIVE);

        assertThat(ring.settle()).isEmpty();
        assertThat(ring.signsOfLife).containsExactlyInAnyOrder(1, 2, 3, 3);
    }

    @Test
    void aFullTokenIsEmptiedOnTheWay() {
        Ring ring = new Ring(SimulatedClusterBuilder.ofNodes(18), 18);
        IntStream.rangeClosed(1, 18).forEach(node -> ring.acknowledge(node, node));

        assertThat(ring.settle()).containsExactly("bundle of 16", "bundle of 2");
    }

    @Test
    void aRecordingWithoutPayloadsReplaysAndHasNoHash() throws DamagedRecordingException {
        Ring ring = new Ring(SimulatedClusterBuilder.ofNodes(3).recording(1 << 24), 3);
        ring.acknowledge(1, 1, 2);
        ring.acknowledge(2, 3);
        assertThat(ring.settle()).containsExactly("bundle of 3");

        for (SimulatedNode node : ring.cluster.nodes()) {
            Recording whole = node.recordings().getLast();
            RecordingRedactor.Result result =
                    RecordingRedactor.of(whole, RecordedClientReplayer.Factory.NONE, Replay.LogText.COMPARED);
            assertThat(result).isInstanceOf(RecordingRedactor.Result.Copy.class);
            Recording copy = ((RecordingRedactor.Result.Copy) result).recording();

            assertThat(inputsWithHash(whole)).hasSizeGreaterThan(1);
            assertThat(inputsWithHash(copy)).isEmpty();
            assertThat(Replay.run(
                            copy, RecordedClientReplayer.Factory.NONE, ReplayWatcher.NONE, Replay.LogText.COMPARED))
                    .isEqualTo(new Replay.Outcome.Identical(whole.inputs()));
        }
    }

    private static List<Long> inputsWithHash(Recording recording) throws DamagedRecordingException {
        List<Long> found = new ArrayList<>();
        recording.visit(input -> {
            byte[] bytes = switch (input.input()) {
                case NodeInput.Datagram datagram -> datagram.content();
                case NodeInput.CpgSend send -> send.message();
                default -> new byte[0];
            };
            if (new String(bytes, StandardCharsets.ISO_8859_1).contains(HASH)) {
                found.add(input.number());
            }
            return true;
        });
        return found;
    }
}
