package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.quorate.base.StatusCode;
import org.quorate.engine.LocalClient;
import org.quorate.engine.QuorumView;
import org.quorate.services.framework.ServiceId;
import org.quorate.services.votequorum.QuorumDevice;

/**
 * Tests two nodes with a QDevice, the smallest cluster that survives the loss of a node. The tests play the role of
 * corosync-qdevice.
 */
class QuorumDeviceTest {
    private static final String NAME = "Qdevice";
    private static final int SYNC_TIMEOUT_MILLIS = 30_000;
    private static final int POLL_MILLIS = 700;

    private final SimulatedCluster cluster = SimulatedClusterBuilder.ofNodes(2)
            .quorum("device {\n    model: net\n    votes: 1\n    net {\n      host: 10.77.0.9\n    }\n  }")
            .build(5, SimulationObserver.NONE);

    private boolean isPolling = true;

    /** Sends a request of corosync-qdevice as an input of the node. */
    private void ask(SimulatedNode node, Request request) {
        node.input(running -> running.clientRequest(
                node.clockNanos(),
                new LocalClient(ServiceId.VOTEQUORUM, 1),
                0,
                new byte[0],
                0,
                0,
                () -> request.of(running.services().votequorum().device())));
    }

    @FunctionalInterface
    private interface Request {
        void of(QuorumDevice device);
    }

    private void poll(SimulatedNode node) {
        if (isPolling) {
            ask(node, device -> device.poll(NAME, true, device.lastSyncRingId()));
        }
        cluster.schedule(cluster.nowNanos() + POLL_MILLIS * 1_000_000L, () -> poll(node));
    }

    private boolean isQuorateWith(int votes) {
        return cluster.nodes().stream().filter(SimulatedNode::isRunning).allMatch(node -> {
            QuorumView status = node.node().quorumStatus();
            return status.quorate() && Objects.requireNonNull(status.votes()).totalVotes() == votes;
        });
    }

    private void formWithDevice() {
        cluster.startAll();
        cluster.runFor(8_000);
        List<StatusCode> answers = new ArrayList<>();
        for (SimulatedNode node : cluster.nodes()) {
            ask(node, device -> device.register(NAME, answers::add));
            cluster.runFor(500);
            poll(node);
        }
        assertThat(cluster.runUntil(() -> isQuorateWith(3), 5_000)).isTrue();
        assertThat(answers).containsExactly(StatusCode.OK, StatusCode.OK);
    }

    private boolean isSynchronizing() {
        return cluster.node(1).node().services().gate().isInSync();
    }

    private long ringTokens() {
        return cluster.node(1).node().stats("stats.srp.orf_token_tx").values().stream()
                .findFirst()
                .orElseThrow()
                .asLong();
    }

    /** The survivor is alone in its ring, and its synchronisation waits for the device. It must stay idle meanwhile. */
    @Test
    void theSurvivorRestsUntilTheDeviceAnswers() {
        formWithDevice();

        isPolling = false;
        cluster.node(2).crash();
        assertThat(cluster.runUntil(this::isSynchronizing, 10_000)).isTrue();
        long steps = cluster.steps();
        long tokens = ringTokens();
        cluster.runFor(5_000);
        assertThat(cluster.steps() - steps).isLessThan(500);
        assertThat(ringTokens() - tokens).isLessThan(200);
        assertThat(isSynchronizing()).isTrue();

        isPolling = true;
        assertThat(cluster.runUntil(() -> !isSynchronizing(), POLL_MILLIS + 10)).isTrue();
        assertThat(isQuorateWith(2)).isTrue();
    }

    @Test
    void aDeviceThatNeverAnswersIsGivenUp() {
        formWithDevice();

        isPolling = false;
        cluster.node(2).crash();
        cluster.runFor(SYNC_TIMEOUT_MILLIS);
        assertThat(isSynchronizing()).isTrue();
        assertThat(cluster.runUntil(() -> !isSynchronizing(), 10_000)).isTrue();
        assertThat(cluster.node(1).node().quorumStatus().quorate()).isFalse();
    }
}
