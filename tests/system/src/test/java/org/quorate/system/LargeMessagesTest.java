package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.NodeImplementation.QUORATE;
import static org.quorate.system.NodeImplementation.REAL;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests libcpg messages that do not fit into one request. The library sends them in fragments (spec 30 §3.7), and they
 * are delivered completely or not at all.
 */
class LargeMessagesTest extends InteropTest {
    private static final Duration DELIVERY = Duration.ofSeconds(60);
    /** The size of the largest message that fits into one request. */
    private static final int ONE_REQUEST = 1_047_552;

    private static final int LARGE = 6_000_000;
    private static final MessagePattern PATTERN = new MessagePattern(LARGE);

    static Stream<List<NodeImplementation>> rings() {
        return Stream.of(List.of(REAL, QUORATE, QUORATE), List.of(QUORATE, REAL, REAL));
    }

    @Test
    void messagesBeyondOneRequestArriveWholeAndInOrder() {
        try (Cluster cluster = Cluster.of("large-messages", RingSettings.steady(), REAL, QUORATE)) {
            cluster.form();
            List<CpgClient> clients = cluster.joinGroupByLibcpg("large", 1, 2);
            List<Integer> sizes =
                    List.of(ONE_REQUEST - 1, ONE_REQUEST, ONE_REQUEST + 1, 10, 2 * ONE_REQUEST + 7, LARGE);
            clients.forEach(client -> client.send(sizes.size(), sizes, 0));
            DeliveryAssertions.awaitDelivered(clients, 2L * sizes.size(), DELIVERY);
            DeliveryAssertions.assertEqual(clients);
            for (CpgClient client : clients) {
                assertThat(lengths(client)).containsExactlyInAnyOrderElementsOf(twice(sizes));
            }
        }
    }

    private static List<Integer> twice(List<Integer> sizes) {
        List<Integer> both = new ArrayList<>(sizes);
        both.addAll(sizes);
        return both;
    }

    /**
     * First a client and then a node is killed while its fragments are in transit. No client receives a partial or
     * mixed message.
     */
    @ParameterizedTest
    @MethodSource("rings")
    void whatASenderDidNotFinishIsDeliveredToNobody(List<NodeImplementation> kinds) {
        try (Cluster cluster =
                Cluster.of("partial-messages", RingSettings.patient(), kinds.toArray(NodeImplementation[]::new))) {
            cluster.form();
            List<CpgClient> clients = cluster.joinGroupByLibcpg("partial", 1, 2, 3);
            List<CpgClient> survivors = clients.subList(0, 2);
            CpgClient victim = clients.get(2);

            victim.flood(60_000, LARGE);
            DeliveryAssertions.awaitDelivered(survivors, 2, DELIVERY);
            victim.close();
            awaitMembers(survivors, 2);
            assertOnlyWholeMessages(survivors, 2);

            try (CpgClient second = cluster.node(3).openLibcpg("second")) {
                second.join("partial");
                awaitMembers(survivors, 3);
                survivors.forEach(CpgClient::reset);
                second.flood(60_000, LARGE);
                DeliveryAssertions.awaitDelivered(survivors, 2, DELIVERY);
                cluster.node(3).kill();
            }
            cluster.awaitRing(DELIVERY, 1, 2);
            awaitMembers(survivors, 2);
            assertOnlyWholeMessages(survivors, 2);

            survivors.forEach(CpgClient::reset);
            survivors.forEach(client -> client.send(3, List.of(LARGE, 10, ONE_REQUEST), 0));
            DeliveryAssertions.awaitDelivered(survivors, 6, DELIVERY);
            DeliveryAssertions.assertEqual(survivors);
        }
    }

    /**
     * Asserts that each client has the same number of the sender's messages, in order from the first, each complete and
     * unchanged.
     */
    private static void assertOnlyWholeMessages(List<CpgClient> clients, int least) {
        DeliveryAssertions.assertEqual(clients);
        for (CpgClient client : clients) {
            List<String> delivered = DeliveryAssertions.messages(client);
            assertThat(delivered).hasSizeGreaterThanOrEqualTo(least);
            for (int i = 0; i < delivered.size(); i++) {
                assertThat(delivered.get(i))
                        .as("message %d at %s", i, client.node())
                        .endsWith(" " + LARGE + " " + PATTERN.hash(i, LARGE));
            }
        }
    }

    private static List<Integer> lengths(CpgClient client) {
        return DeliveryAssertions.messages(client).stream()
                .map(line -> Integer.valueOf(line.split(" ")[3]))
                .toList();
    }

    private static void awaitMembers(List<CpgClient> clients, int count) {
        Deadline.in(DELIVERY)
                .await(
                        count + " members",
                        () -> clients.stream()
                                .allMatch(client -> client.members().size() == count));
    }
}
