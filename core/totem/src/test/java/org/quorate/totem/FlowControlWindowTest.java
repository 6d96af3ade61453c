package org.quorate.totem;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.base.log.Level;
import org.quorate.totem.wire.MessageType;
import org.quorate.totem.wire.TotemHeader;

/** Checks that a member that cannot keep up slows down the others, and that the ring survives. */
class FlowControlWindowTest {
    private static final int NODES = 3;
    private static final int SLOW = 2;
    private static final int MANY = 500;
    private static final long SECOND = 1000;
    /** A period under full load that is long enough for a comparison. */
    private static final long SHORT = 100;
    /** A message that is large enough to need its own packet. */
    private static final byte[] MESSAGE = new byte[40_000];

    private final VirtualCluster cluster = new VirtualCluster(5);
    private long delivered;
    private long rings;

    @BeforeEach
    void ringUnderFullLoad() {
        cluster.startAll(NODES);
        assertThat(cluster.runUntil(cluster::isRingOfAll, 30 * SECOND)).isTrue();
        cluster.node(SLOW).hook = delivery -> delivered++;
        cluster.nodes().forEach(node -> node.logLevel = Level.WARNING);
        rings = entered();
        flood();
        assertThat(deliveredWithin(SHORT)).isGreaterThan(MANY);
    }

    private long entered() {
        return cluster.nodes().stream()
                .mapToLong(node -> node.totem().stats().operationalEntered())
                .sum();
    }

    private void flood() {
        for (VirtualNode node : cluster.nodes()) {
            while (node.totem().hasRoomFor(MESSAGE.length)) {
                assertThat(node.send(TotemGroup.SERVICES, MESSAGE)).isTrue();
            }
            node.deliveries.clear();
        }
        cluster.schedule(cluster.nowNanos() + VirtualCluster.MS, this::flood);
    }

    private long deliveredWithin(long ms) {
        long before = delivered;
        cluster.runFor(ms);
        return delivered - before;
    }

    @Test
    void whoTakesLessGetsLess() {
        long all = deliveredWithin(SHORT);
        cluster.node(SLOW).totem().openWindow(10);
        cluster.runFor(10);
        long tenth = deliveredWithin(SHORT);
        assertThat(tenth).isBetween(all / 10, all / 2);
        cluster.node(SLOW).totem().openWindow(100);
        cluster.runFor(10);
        assertThat(deliveredWithin(SHORT)).isGreaterThan(all * 9 / 10);
        assertThat(entered()).isEqualTo(rings);
    }

    @Test
    void aClosedWindowLetsAPacketOfEachPassNowAndThen() {
        cluster.node(SLOW).totem().openWindow(0);
        cluster.runFor(SECOND);
        long passed = deliveredWithin(60 * SECOND);
        assertThat(passed).isBetween(60L, 60L * NODES * NODES);
        cluster.node(SLOW).totem().openWindow(100);
        assertThat(deliveredWithin(SHORT)).isGreaterThan(MANY);
        assertThat(entered()).isEqualTo(rings);
    }

    @Test
    void twoWhoTakeNothingCannotOpenItForEachOther() {
        cluster.node(SLOW).totem().openWindow(0);
        cluster.node(3).totem().openWindow(0);
        cluster.runFor(SECOND);
        assertThat(deliveredWithin(10 * SECOND)).isLessThan(10 * 2 * NODES * NODES);
        cluster.node(3).totem().openWindow(100);
        assertThat(deliveredWithin(10 * SECOND)).isLessThan(10 * 2 * NODES * NODES);
        assertThat(entered()).isEqualTo(rings);
    }

    /** No member may be declared failed because the closed window keeps the others from retransmitting a message. */
    @Test
    void lostMessagesAreSentAgainThroughAClosedWindow() {
        int[] lost = new int[1];
        cluster.filter = (from, to, packet) -> {
            boolean isLost = lost[0] < 40 && from == 1 && TotemHeader.type(packet, 0) == MessageType.MCAST.number();
            lost[0] += isLost ? 1 : 0;
            return !isLost;
        };
        cluster.node(SLOW).totem().openWindow(0);
        assertThat(cluster.runUntil(() -> lost[0] == 40, 60 * SECOND)).isTrue();
        cluster.runFor(5 * SECOND);
        assertThat(cluster.nodes())
                .allSatisfy(node -> assertThat(node.totem().ring().aru)
                        .isGreaterThanOrEqualTo(cluster.node(1).totem().ring().aru - NODES));
        assertThat(entered()).isEqualTo(rings);
    }
}
