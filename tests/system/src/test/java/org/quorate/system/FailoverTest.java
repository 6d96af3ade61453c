package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.NodeImplementation.QUORATE;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the guarantees of docs/internals/failure-detection.md with a real kernel, also in rings with corosync. The token timeout
 * is longer than any wait here, so nothing that happens in time can be due to that timeout.
 */
class FailoverTest extends InteropTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final RingSettings RING = RingSettings.quick()
            .withLinks(2)
            .with("token", "60000")
            .with("token_retransmit", "1000")
            .with("hold", "200")
            .withHeartbeats(400, 2000);

    @Test
    void aStoppedProcessAndOneBadLinkChangeNothing() {
        try (Cluster cluster = Cluster.of("no-failover", RING, QUORATE, QUORATE, QUORATE)) {
            cluster.form();
            LoggedMembership before = cluster.awaitRingOfAll(LIMIT);
            List<CpgClient> clients = cluster.joinGroup("steady", 1, 2, 3);

            cluster.faults().silenceLink(0);
            talk(clients);
            cluster.faults().heal();
            cluster.awaitLinks(LIMIT, List.of(0, 1));

            cluster.node(2).pause();
            Deadline.in(LIMIT)
                    .await(
                            "its links to be down",
                            () -> cluster.node(1).connectedLinks(2).isEmpty());
            cluster.node(2).resume();
            talk(clients);
            cluster.awaitLinks(LIMIT, List.of(0, 1));

            cluster.faults().refuseLink(2, 0);
            talk(clients);

            cluster.nodes()
                    .forEach(node ->
                            assertThat(MembershipAssertions.after(node, before)).isEmpty());
        }
    }

    @Test
    void lostTokensAndPacketsAreMadeUpFor() {
        try (Cluster cluster = Cluster.of("lossy", RING, QUORATE, QUORATE, QUORATE)) {
            cluster.faults().separateDatagrams();
            cluster.form();
            List<CpgClient> clients = cluster.joinGroup("lossy", 1, 2, 3);
            cluster.faults().losePercent(5);
            talk(clients);
        }
    }

    private static void talk(List<CpgClient> clients) {
        clients.forEach(CpgClient::reset);
        clients.forEach(client -> client.send(150, List.of(20, 3000, 60_000), 150));
        DeliveryAssertions.awaitDelivered(clients, 450, LIMIT);
        DeliveryAssertions.assertEqual(clients);
    }
}
