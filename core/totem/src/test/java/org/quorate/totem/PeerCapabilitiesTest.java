package org.quorate.totem;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.base.wire.Endian;
import org.quorate.totem.wire.McastMessage;
import org.quorate.totem.wire.MessageType;
import org.quorate.totem.wire.OrfToken;
import org.quorate.totem.wire.TotemHeader;

/** Tests the optimizations that apply only in a ring made up entirely of Quorate nodes (docs/internals/ring-optimizations.md). */
class PeerCapabilitiesTest {
    private static final int MAX_MESSAGES = 17;

    /** A loss recovery that does nothing. These tests lose nothing permanently, so no token needs to be resent. */
    private static final class NoOpLossRecovery implements FastLossRecovery {
        @Override
        public void repeat(int targetNodeId, byte[] buffer, int offset, int length) {}

        @Override
        public void probe() {}

        @Override
        public int datagramBytes() {
            return 1400;
        }
    }

    /**
     * What a node has sent. {@code afterToken} is the total over all visits.
     *
     * @param mostInAVisit the largest number of new packets in one visit
     */
    private record Sent(int mostInAVisit, int afterToken) {}

    private final VirtualCluster cluster = new VirtualCluster(3);

    private void form() {
        assertThat(cluster.runUntil(cluster::isRingOfAll, 30_000)).isTrue();
    }

    /**
     * Makes node 1 send heavily while every tenth of its packets to node 3 is lost, so that it reduces its packet size.
     */
    private Sent flood() {
        List<byte[]> packets = new ArrayList<>();
        cluster.filter = (from, to, packet) -> {
            if (from == 1 && to == 2) {
                packets.add(packet);
            }
            return from != 1 || to != 3 || type(packet) != MessageType.MCAST || packets.size() % 10 != 0;
        };
        byte[] message = new byte[60_000];
        for (int ms = 0; ms < 200; ms++) {
            while (cluster.node(1).totem().hasRoomFor(message.length)) {
                assertThat(cluster.node(1).send(TotemGroup.SERVICES, message)).isTrue();
            }
            cluster.runFor(1);
            cluster.nodes().forEach(node -> node.deliveries.clear());
        }
        cluster.filter = (from, to, packet) -> true;
        cluster.runFor(500);
        return sent(packets);
    }

    private static MessageType type(byte[] packet) {
        return Objects.requireNonNull(MessageType.of(TotemHeader.type(packet, 0)));
    }

    private static Sent sent(List<byte[]> packets) {
        OrfToken token = new OrfToken();
        McastMessage message = new McastMessage();
        int covered = -1;
        int highest = 0;
        int most = 0;
        int late = 0;
        for (byte[] packet : packets) {
            if (type(packet) == MessageType.ORF_TOKEN) {
                token.decode(packet, 0, packet.length, Endian.LITTLE);
                most = covered < 0 ? 0 : Math.max(most, token.seq - covered);
                covered = token.seq;
            } else if (type(packet) == MessageType.MCAST) {
                message.decode(packet, 0, packet.length, Endian.LITTLE);
                late += message.seq > highest && message.seq <= covered ? 1 : 0;
                highest = Math.max(highest, message.seq);
            }
        }
        return new Sent(most, late);
    }

    @BeforeEach
    void threeQuorateNodes() {
        for (int id = 1; id <= 3; id++) {
            VirtualNode node = cluster.add(id, VirtualCluster.parameters(3));
            node.repair = new NoOpLossRecovery();
            node.start();
        }
        form();
    }

    private void makeCorosyncOf(int id) {
        cluster.node(id).crash();
        cluster.node(id).repair = null;
        cluster.node(id).restart();
        form();
    }

    @Test
    void theWindowGrowsAndTheTokenGoesAheadOnlyWhileAllAreQuorateNodes() {
        Sent amongKin = flood();
        assertThat(amongKin.mostInAVisit()).isBetween(2 * MAX_MESSAGES, 8 * MAX_MESSAGES);
        assertThat(amongKin.afterToken()).isPositive();

        makeCorosyncOf(2);
        assertThat(flood()).isEqualTo(new Sent(MAX_MESSAGES, 0));
    }
}
