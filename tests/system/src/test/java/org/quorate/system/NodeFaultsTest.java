package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.NodeImplementation.QUORATE;
import static org.quorate.system.NodeImplementation.REAL;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * corosync and Quorate nodes crash, stall, leave and rejoin, and both implementations observe the same events. Node 3
 * is the victim.
 */
class NodeFaultsTest extends InteropTest {
    private static final Duration CHANGE = Duration.ofSeconds(30);
    private static final int TOKEN_MILLIS = 1000;

    static Stream<List<NodeImplementation>> rings() {
        return Stream.of(List.of(REAL, REAL, QUORATE), List.of(REAL, QUORATE, REAL));
    }

    static Stream<List<NodeImplementation>> withOurVictim() {
        return rings().filter(kinds -> kinds.getLast() == QUORATE);
    }

    @Tag("soak")
    @Test
    void corosyncIsPausedFrozenAndCutOff() {
        List<NodeImplementation> kinds = List.of(REAL, QUORATE, REAL);
        aPauseShorterThanTheTokenTimeoutChangesNothing(kinds);
        aFrozenNodeIsLeftOutAndTakenBack(kinds);
        partitionsGoOnAndMerge(kinds);
    }

    /** Each survivor gets all of the other's messages only if a busy machine does not separate them. */
    @ParameterizedTest
    @MethodSource("rings")
    void deathLeaveAndReturnAreSeenAlike(List<NodeImplementation> kinds) {
        try (Cluster cluster =
                Cluster.of("node-faults", RingSettings.patient(), kinds.toArray(NodeImplementation[]::new))) {
            cluster.form();
            ClusterNode victim = cluster.node(3);
            List<CpgClient> survivors = cluster.joinGroup("faults", 1, 2);

            long killed = System.currentTimeMillis();
            victim.kill();
            LoggedMembership without = cluster.awaitRing(CHANGE, 1, 2);
            note(kinds + " killed node 3: ring of two after " + (without.formedMillis() - killed) + " ms");
            victim.start();
            cluster.awaitRingOfAll(CHANGE);

            victim.shutDown();
            cluster.awaitRing(CHANGE, 1, 2);
            victim.start();
            cluster.awaitRingOfAll(CHANGE);
            MembershipAssertions.assertSequenceGrows(victim);

            victim.kill();
            victim.loseState();
            cluster.awaitRing(CHANGE, 1, 2);
            victim.start();
            LoggedMembership last = cluster.awaitRingOfAll(CHANGE);

            cluster.nodes()
                    .forEach(node -> assertThat(node.isQuorate()).as("%s", node).isTrue());
            MembershipAssertions.assertSequenceGrows(cluster.node(1));
            MembershipAssertions.assertSequenceGrows(cluster.node(2));
            MembershipAssertions.assertAlike(cluster);
            assertThat(cluster.node(1).log().memberships()).endsWith(last);
            survivors.forEach(client -> client.send(200, List.of(10, 2000, 100_000), 0));
            DeliveryAssertions.awaitDelivered(survivors, 400, Duration.ofSeconds(30));
            DeliveryAssertions.assertEqual(survivors);
        }
    }

    /** The token timeout is so long that a busy machine cannot make the pause reach it. */
    @ParameterizedTest
    @MethodSource("withOurVictim")
    void aPauseShorterThanTheTokenTimeoutChangesNothing(List<NodeImplementation> kinds) {
        try (Cluster cluster =
                Cluster.of("node-paused", RingSettings.steady(), kinds.toArray(NodeImplementation[]::new))) {
            cluster.form();
            List<CpgClient> clients = cluster.joinGroup("paused", 1, 2, 3);
            LoggedMembership before = cluster.awaitRingOfAll(CHANGE);

            cluster.node(3).pause();
            clients.getFirst().send(1, List.of(10), 0);
            Deadline.seconds(1).elapse();
            cluster.node(3).resume();
            clients.getLast().send(1, List.of(10), 0);

            DeliveryAssertions.awaitDelivered(clients, 2, CHANGE);
            assertThat(MembershipAssertions.after(cluster.node(1), before)).isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("withOurVictim")
    void aFrozenNodeIsLeftOutAndTakenBack(List<NodeImplementation> kinds) {
        try (Cluster cluster =
                Cluster.of("node-frozen", RingSettings.quick(), kinds.toArray(NodeImplementation[]::new))) {
            cluster.form();
            ClusterNode victim = cluster.node(3);

            victim.pause();
            cluster.awaitRing(CHANGE, 1, 2);
            victim.resume();
            // Its links to both other nodes come up at the same moment, as after a partition.
            LoggedMembership back = cluster.healAndAwaitRingOfAll(CHANGE);

            // The pause is longer than the token and consensus timeouts together, and longer than the others need to
            // evict the node.
            victim.pause();
            cluster.awaitRing(CHANGE, 1, 2);
            Deadline.in(Duration.ofMillis(3 * TOKEN_MILLIS)).elapse();
            assertThat(cluster.node(1).isQuorate()).isTrue();
            victim.resume();
            assertThat(cluster.healAndAwaitRingOfAll(CHANGE).seq()).isGreaterThan(back.seq());
            Deadline.seconds(10).await("quorum at " + victim, victim::isQuorate);
            MembershipAssertions.assertAlike(cluster);
            cluster.nodes().forEach(MembershipAssertions::assertSequenceGrows);
        }
    }

    /** Nodes 1 and 2 get all of each other's messages only if a busy machine does not separate them. */
    @ParameterizedTest
    @MethodSource("withOurVictim")
    void partitionsGoOnAndMerge(List<NodeImplementation> kinds) {
        try (Cluster cluster =
                Cluster.of("partition", RingSettings.patient(), kinds.toArray(NodeImplementation[]::new))) {
            cluster.form();
            List<CpgClient> clients = cluster.joinGroup("partition", 1, 2, 3);
            clients.forEach(client -> client.send(3000, List.of(20, 400, 3000), 200));
            cluster.faults().partition(List.of(List.of(1, 2), List.of(3)));
            cluster.awaitRing(CHANGE, 1, 2);
            cluster.awaitRing(CHANGE, 3);
            assertThat(cluster.node(1).isQuorate()).isTrue();
            assertThat(cluster.node(2).isQuorate()).isTrue();
            assertThat(cluster.node(3).isQuorate()).isFalse();
            cluster.healAndAwaitRingOfAll(CHANGE);
            Deadline.seconds(30).await("all is sent", () -> clients.stream().allMatch(CpgClient::sentAll));
            Deadline.seconds(20)
                    .await(
                            "all that nodes 1 and 2 sent reached both",
                            () -> ofMajority(clients.get(0)).size() == 6000
                                    && ofMajority(clients.get(1)).size() == 6000,
                            () -> DeliveryAssertions.describe(clients) + "\n" + cluster.describe());
            assertThat(ofMajority(clients.get(0))).isEqualTo(ofMajority(clients.get(1)));
            DeliveryAssertions.assertSameOrder(clients);
            MembershipAssertions.assertAlike(cluster);
            cluster.nodes().forEach(MembershipAssertions::assertSequenceGrows);
            // This uses another group, because the last messages of node 3 may still be in transit.
            List<CpgClient> merged = cluster.joinGroup("merged", 1, 2, 3);
            merged.forEach(client -> client.send(100, List.of(10, 70_000), 0));
            DeliveryAssertions.awaitDelivered(merged, 300, Duration.ofSeconds(20));
            DeliveryAssertions.assertEqual(merged);
        }
    }

    /**
     * Returns the messages that nodes 1 and 2 sent. corosync may drop some of node 3's messages just after the merge
     * that Quorate delivers (docs/internals/simulation.md, "One ring of both").
     */
    private static List<String> ofMajority(CpgClient client) {
        // This call flushes the trace file.
        CpgClient.DeliverySummary _ = client.account();
        return DeliveryAssertions.messages(client).stream()
                .filter(line -> !line.startsWith("m 3 "))
                .toList();
    }
}
