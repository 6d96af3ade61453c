package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.NodeImplementation.QUORATE;
import static org.quorate.system.NodeImplementation.REAL;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * corosync and Quorate nodes have two links. One link fails or changes its MTU, and only the path of the traffic
 * changes.
 */
class TwoLinksTest extends InteropTest {
    private static final Duration NOTICE = Duration.ofSeconds(15);
    /**
     * The heartbeat timeout of a new link is longer, at first by a factor of ten, so an early cut would lose the token
     * (spec 10 §8.4).
     */
    private static final Duration HEARTBEATS_SETTLE = Duration.ofSeconds(10);

    @Test
    @Tag("soak")
    void cuttingALinkMovesTheTrafficOnly() {
        // Link 1 is preferred: with the default policy, passive, the higher priority carries everything.
        RingSettings settings = RingSettings.defaults()
                .withLinks(2)
                .withDebug()
                .withInterface(0, "knet_link_priority", "10")
                .withInterface(1, "knet_link_priority", "20");
        try (Cluster cluster = Cluster.of("two-links", settings, REAL, QUORATE, QUORATE)) {
            cluster.form();
            LoggedMembership before = cluster.awaitRingOfAll(NOTICE);
            cluster.awaitLinks(NOTICE, List.of(0, 1));
            List<CpgClient> clients = cluster.joinGroup("links", 1, 2, 3);

            assertTrafficUses(cluster, clients, 1, 0);
            Deadline.in(HEARTBEATS_SETTLE).elapse();
            cluster.faults().silenceLink(1);
            cluster.awaitLinks(NOTICE, List.of(0));
            assertTrafficUses(cluster, clients, 0, 1);
            cluster.faults().heal();
            cluster.awaitLinks(NOTICE, List.of(0, 1));
            assertTrafficUses(cluster, clients, 1, 0);
            cluster.faults().unplug(2, 0);
            Deadline.in(NOTICE)
                    .await(
                            "node 1 misses link 0 of node 2",
                            () -> cluster.node(1).connectedLinks(2).equals(List.of(1)));
            Deadline.in(NOTICE)
                    .await(
                            "node 2 misses its link 0",
                            () -> cluster.node(2).connectedLinks(1).equals(List.of(1)));
            cluster.faults().plug(2, 0);
            cluster.awaitLinks(NOTICE, List.of(0, 1));

            for (ClusterNode node : cluster.nodes()) {
                assertThat(MembershipAssertions.after(node, before))
                        .as("memberships of %s", node)
                        .isEmpty();
                assertThat(node.log().linesWith("link: 1 is down"))
                        .as("log of %s", node)
                        .isNotEmpty();
            }
        }
    }

    @Test
    void trafficGoesOnWhenTheMtuOfALinkShrinks() {
        RingSettings settings = RingSettings.defaults().withLinks(2).withCrypto("nss", "aes256", "sha256");
        try (Cluster cluster = Cluster.of("link-mtu", settings, REAL, QUORATE, REAL)) {
            cluster.form();
            LoggedMembership before = cluster.awaitRingOfAll(NOTICE);
            cluster.awaitLinks(NOTICE, List.of(0, 1));
            List<CpgClient> clients = cluster.joinGroup("mtu", 1, 2, 3);
            clients.forEach(client -> client.send(600, List.of(100, 1400, 30_000), 60));
            long full = cluster.node(2).pathMtu(1, 0);
            cluster.faults().setMtu(0, 1000);
            DeliveryAssertions.awaitDelivered(clients, 1800, Duration.ofSeconds(90));
            DeliveryAssertions.assertEqual(clients);
            assertThat(MembershipAssertions.after(cluster.node(1), before)).isEmpty();
            note("path MTU " + full + ", then " + cluster.node(2).pathMtu(1, 0) + " (node 1 says "
                    + cluster.node(1).pathMtu(2, 0) + ")");
        }
    }

    private static void assertTrafficUses(Cluster cluster, List<CpgClient> clients, int used, int idle) {
        cluster.realNodes().forEach(node -> awaitChoice(cluster, node, used));
        clients.forEach(CpgClient::reset);
        long endedBypasses = logLines(cluster, "link: " + used + " is no longer bypassed");
        long usedBefore = packets(cluster, used);
        long idleBefore = packets(cluster, idle);
        clients.forEach(client -> client.send(100, List.of(20, 5000), 0));
        DeliveryAssertions.awaitDelivered(clients, 300, Duration.ofSeconds(30));
        DeliveryAssertions.assertEqual(clients);
        long usedNow = packets(cluster, used) - usedBefore;
        long idleNow = packets(cluster, idle) - idleBefore;
        // On a busy machine, pongs can come so late that Quorate bypasses a healthy link for a moment.
        boolean wasBypassed = logLines(cluster, "link: " + used + " is silent and bypassed") > endedBypasses;
        assertThat(idleNow)
                .as("packets on link %d beside %d on link %d", idle, usedNow, used)
                .isLessThanOrEqualTo(wasBypassed ? usedNow / 2 : 0);
        assertThat(usedNow).isPositive();
    }

    /**
     * Waits until a node has chosen this link, because corosync reports a link's new state before it chooses the best
     * link again.
     */
    private static void awaitChoice(Cluster cluster, ClusterNode node, int link) {
        for (ClusterNode peer : cluster.nodes()) {
            if (peer != node) {
                String choice = "host: " + peer.id() + " (passive) best link: ";
                Deadline.in(NOTICE)
                        .await(
                                node + " chooses link " + link + " to " + peer,
                                () -> node.log()
                                        .linesWith(choice)
                                        .reduce("", (_, later) -> later)
                                        .contains(choice + link),
                                () -> node.log().toString());
            }
        }
    }

    private static long logLines(Cluster cluster, String text) {
        return cluster.nodes().stream()
                .flatMap(node -> node.log().linesWith(text))
                .count();
    }

    private static long packets(Cluster cluster, int link) {
        long sum = 0;
        for (ClusterNode node : cluster.nodes()) {
            for (ClusterNode peer : cluster.nodes()) {
                if (node != peer) {
                    sum += node.dataPacketsSent(peer.id(), link);
                }
            }
        }
        return sum;
    }
}
