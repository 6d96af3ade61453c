package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.NodeImplementation.QUORATE;
import static org.quorate.system.NodeImplementation.REAL;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Faults of the network that must not make a daemon with real-time priority occupy a CPU. */
@Tag("soak")
class StuckNetworkCardTest extends InteropTest {
    private static final Duration CHANGE = Duration.ofSeconds(30);
    private static final Duration MEASUREMENT = Duration.ofSeconds(10);
    private static final double MAX_CPU_PERCENT = 8;

    @Test
    void aCardThatSendsNothingCostsLittleCpuAndIsLogged() {
        try (Cluster cluster = Cluster.of("stuck-card", RingSettings.defaults(), REAL, QUORATE)) {
            cluster.form();

            cluster.nodes().forEach(StuckNetworkCardTest::blockCard);
            List<Double> percent = cpuPercent(cluster);

            note("CPU with a stuck card: corosync %.1f %%, Quorate %.1f %%".formatted(percent.get(0), percent.get(1)));
            assertThat(percent.get(1)).isLessThan(MAX_CPU_PERCENT);
            assertThat(cluster.node(2).log().linesWith("The interface eth0 of link 0 does not send"))
                    .hasSize(1);
            cluster.nodes().forEach(node -> run(node, "tc qdisc del dev eth0 root"));
            cluster.awaitRingOfAll(CHANGE);
        }
    }

    @Test
    void theSecondLinkTakesOver() {
        try (Cluster cluster =
                Cluster.of("stuck-first-card", RingSettings.defaults().withLinks(2), QUORATE, QUORATE)) {
            cluster.form();
            LoggedMembership before = cluster.awaitRingOfAll(CHANGE);
            cluster.awaitLinks(CHANGE, List.of(0, 1));
            List<CpgClient> clients = cluster.joinGroup("card", 1, 2);

            blockCard(cluster.node(2));
            long began = System.nanoTime();
            clients.forEach(client -> client.send(100, List.of(20, 5000), 0));
            DeliveryAssertions.awaitDelivered(clients, 200, Duration.ofSeconds(3));

            note("200 messages took " + (System.nanoTime() - began) / 1_000_000 + " ms with a stuck first card");
            assertThat(cpuPercent(cluster)).allMatch(percent -> percent < MAX_CPU_PERCENT);
            assertThat(MembershipAssertions.after(cluster.node(1), before)).isEmpty();
        }
    }

    @Test
    void aStrayDatagramAtTheSendingPortOfMulticastIsDiscarded() {
        try (Cluster cluster =
                Cluster.of("stray-datagram", RingSettings.defaults().withTransport("udp"), QUORATE)) {
            cluster.startAll();
            cluster.awaitRingOfAll(CHANGE);

            run(cluster.node(1), "echo stray >/dev/udp/" + cluster.node(1).address() + "/5404");

            assertThat(cpuPercent(cluster).getFirst()).isLessThan(MAX_CPU_PERCENT);
        }
    }

    private static void blockCard(ClusterNode node) {
        run(node, "tc qdisc add dev eth0 root pfifo limit 0");
    }

    private static void run(ClusterNode node, String line) {
        node.namespace().command("bash", "-c", line).output();
    }

    /** Returns the share of a core that each node uses from now on. */
    private static List<Double> cpuPercent(Cluster cluster) {
        List<Double> before =
                cluster.nodes().stream().map(ClusterNode::cpuSeconds).toList();
        Deadline.in(MEASUREMENT).elapse();
        return cluster.nodes().stream()
                .map(node -> 100 * (node.cpuSeconds() - before.get(node.id() - 1)) / MEASUREMENT.toSeconds())
                .toList();
    }
}
