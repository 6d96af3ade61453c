package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.NodeImplementation.QUORATE;
import static org.quorate.system.NodeImplementation.REAL;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A firewall that rejects the ring's packets for 0.1, 0.3 or 1 s causes no membership change, at default timeouts. The
 * long runs repeat each case {@code -Dinterop.rejects} times, 5 by default, which is once with each rule.
 *
 * <p>corosync needs about 3 s to bring a link up again, so it can lose the token meanwhile, even between two corosync
 * nodes. A ring with corosync may therefore form again, but with all nodes. Its cases take longer, and are repeated a
 * sixth as often.
 */
class FirewallRejectTest extends InteropTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final RingSettings RING = RingSettings.defaults().withCrypto("nss", "aes256", "sha256");
    private static final int REPEATS = Integer.getInteger("interop.rejects", 5);
    private static final List<Integer> MILLIS = List.of(100, 300, 1000);
    private static final List<Integer> ALL = List.of(1, 2, 3);

    /** The first is the rule that looks like a dead process; with the others sendmsg fails, too. */
    private static final List<Rule> RULES = List.of(
            new Rule(List.of("input"), "port-unreachable"),
            new Rule(List.of("input", "output"), "port-unreachable"),
            new Rule(List.of("input"), "port-unreachable"),
            new Rule(List.of("output"), "port-unreachable"),
            new Rule(List.of("input", "output"), "host-unreachable"));

    private record Rule(List<String> hooks, String icmp) {}

    @Test
    void aShortRejectChangesNothing() {
        run(List.of(QUORATE, QUORATE, QUORATE), List.of(List.of(3), ALL), true, 1);
    }

    @Tag("soak")
    @ParameterizedTest(name = "loaded: {0}")
    @ValueSource(booleans = {false, true})
    void onOneNodeAndOnAll(boolean isLoaded) {
        run(List.of(QUORATE, QUORATE, QUORATE), List.of(List.of(3), ALL), isLoaded, REPEATS);
    }

    @Tag("soak")
    @ParameterizedTest(name = "loaded: {0}")
    @ValueSource(booleans = {false, true})
    void inARingOfCorosync(boolean isLoaded) {
        run(List.of(REAL, QUORATE, REAL), List.of(List.of(2), List.of(3)), isLoaded, Math.ceilDiv(REPEATS, 6));
    }

    private static void run(
            List<NodeImplementation> kinds, List<List<Integer>> targets, boolean isLoaded, int repeats) {
        try (Cluster cluster = Cluster.of("reject", RING, kinds.toArray(NodeImplementation[]::new))) {
            cluster.form();
            cluster.awaitLinks(LIMIT, List.of(0));
            LoggedMembership before = cluster.awaitRingOfAll(LIMIT);
            List<CpgClient> clients = cluster.joinGroup("reject", 1, 2, 3);
            int count = 0;
            for (int repeat = 0; repeat < repeats; repeat++) {
                for (List<Integer> ids : targets) {
                    for (int millis : MILLIS) {
                        Rule rule = RULES.get(count++ % RULES.size());
                        int messages = isLoaded ? (millis + 200) / 5 : 0;
                        clients.forEach(CpgClient::reset);
                        if (isLoaded) {
                            clients.forEach(client -> client.send(messages, List.of(20, 3000), 200));
                        }
                        cluster.faults().reject(ids, rule.hooks(), rule.icmp(), Duration.ofMillis(millis));
                        assertRingWorks(cluster, clients, messages);
                        for (ClusterNode node : cluster.nodes()) {
                            assertThat(MembershipAssertions.after(node, before))
                                    .as(
                                            "rings of %s after reject %d: %s on %s for %d ms",
                                            node, count, rule, ids, millis)
                                    .allMatch(ring -> kinds.contains(REAL)
                                            && ring.members().equals(ALL));
                        }
                    }
                }
            }
            System.out.printf(
                    "[interop] %d rejects in %s, loaded: %s, no eviction, %d new rings%n",
                    count,
                    kinds,
                    isLoaded,
                    MembershipAssertions.after(cluster.node(1), before).size());
        }
    }

    /**
     * A message of each node arrives only when the token rotates again, so a ring that broke has been replaced by then.
     */
    private static void assertRingWorks(Cluster cluster, List<CpgClient> clients, int sentByEach) {
        DeliveryAssertions.awaitDelivered(clients, 3L * sentByEach, LIMIT);
        cluster.awaitLinks(LIMIT, List.of(0));
        clients.forEach(client -> client.send(1, List.of(20), 0));
        DeliveryAssertions.awaitDelivered(clients, 3L * sentByEach + 3, LIMIT);
        DeliveryAssertions.assertEqual(clients);
    }
}
