package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.NodeImplementation.QUORATE;
import static org.quorate.system.NodeImplementation.REAL;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code corosync-cfgtool -R} in a mixed ring. Whichever node gets the request, all nodes reload and the
 * membership does not change.
 */
class ReloadTest extends InteropTest {
    private static final Duration CHANGE = Duration.ofSeconds(60);
    /**
     * This timeout is so long that a busy machine does not lose the token, so any membership change is due to the
     * reload.
     */
    private static final int TOKEN_MS = 10_000;

    private static final RingSettings RING = RingSettings.quick().with("token", Integer.toString(TOKEN_MS));
    private static final String DONE = "Reloading corosync.conf...\nDone\n";
    private static final String PHASE = "totemknet_crypto_reconfigure_phase ";
    private static final byte[] KEY_A = Cluster.authkey(1);
    private static final byte[] KEY_B = Cluster.authkey(2);
    /** The messages that each client sends during a reload. The rate is in messages per second. */
    private record Load(long messages, List<Integer> sizes, double rate) {}

    private static final Load LIGHT = new Load(60, List.of(20, 2000), 20);
    private static final Load HEAVY = new Load(600, List.of(20, 2000, 30_000), 200);

    /** The first byte of every unencrypted knet packet. */
    private static final int KNET_VERSION = 1;

    @Test
    void aTokenTimeoutReachesAllFromEitherKind() {
        try (Cluster cluster = Cluster.of("reload-token", RING, REAL, QUORATE, QUORATE)) {
            cluster.form();
            LoggedMembership before = cluster.awaitRingOfAll(CHANGE);
            changeToken(cluster, 1, TOKEN_MS + 1500);
            changeToken(cluster, 2, TOKEN_MS + 1200);
            changeToken(cluster, 3, TOKEN_MS);
            assertOneUndisturbedRing(cluster, before);
        }
    }

    private static void changeToken(Cluster cluster, int asked, int millis) {
        cluster.rewriteAll(RING.with("token", Integer.toString(millis)), KEY_A);
        reload(cluster.node(asked));
        for (ClusterNode node : cluster.nodes()) {
            awaitKey(node, "runtime.config.totem.token", "u32", Integer.toString(millis));
            awaitKey(node, "runtime.config.totem.consensus", "u32", Integer.toString(millis * 6 / 5));
        }
    }

    /**
     * Both implementations keep working links on their old port, so the next reload, which goes through the ring,
     * reaches all nodes.
     */
    @Test
    void anotherPortLeavesTheRingWhole() {
        try (Cluster cluster = Cluster.of("reload-port", RING, REAL, QUORATE, QUORATE)) {
            cluster.form();
            LoggedMembership before = cluster.awaitRingOfAll(CHANGE);
            RingSettings moved = RING.withInterface(0, "mcastport", "6405");
            for (int asked = 1; asked <= 2; asked++) {
                String token = Integer.toString(TOKEN_MS + asked);
                cluster.rewriteAll(moved.with("token", token), KEY_A);
                reload(cluster.node(asked));
                for (ClusterNode node : cluster.nodes()) {
                    awaitKey(node, "totem.interface.0.mcastport", "u16", "6405");
                    awaitKey(node, "runtime.config.totem.token", "u32", token);
                }
            }
            assertOneUndisturbedRing(cluster, before);
            assertThat(cluster.node(2).log().linesWith("Link 0 stays on port 5405 until a restart"))
                    .isNotEmpty();
        }
    }

    private static void reload(ClusterNode node) {
        ExternalCommand.Outcome outcome = node.run("corosync-cfgtool", "-R");
        assertThat(outcome.stdout()).as("%s %s", node, outcome).isEqualTo(DONE);
        assertThat(outcome.exit()).as("%s %s", node, outcome).isZero();
    }

    private static void awaitKey(ClusterNode node, String key, String type, String value) {
        Deadline.seconds(10)
                .await(
                        key + " is " + value + " at " + node,
                        () -> node.run("corosync-cmapctl", "-g", key)
                                .stdout()
                                .equals(key + " (" + type + ") = " + value + "\n"),
                        () -> node.run("corosync-cmapctl", "-g", key).toString());
    }

    private static void assertOneUndisturbedRing(Cluster cluster, LoggedMembership before) {
        assertThat(cluster.areOneRing(List.of(1, 2, 3))).as(cluster.describe()).isTrue();
        for (ClusterNode node : cluster.nodes()) {
            assertThat(MembershipAssertions.after(node, before)).as("%s", node).isEmpty();
        }
    }

    @Test
    @Tag("soak")
    void cryptoIsSwitchedOnAndItsKeyChangedUnderTraffic() {
        RingSettings clear = RING.withDebug();
        RingSettings encrypted = clear.withCrypto("nss", "aes256", "sha256");
        try (Cluster cluster = Cluster.of("reload-crypto", clear, REAL, QUORATE, QUORATE)) {
            cluster.form();
            List<CpgClient> clients = cluster.joinGroup("rekey", 1, 2, 3);

            // From its first key on, and until all nodes send with it, corosync logs several lines for each unencrypted
            // packet. When the pipe to its logging thread is full, it sleeps on each line while holding the lock that
            // its reload waits for. With more traffic here, it would stall for up to a minute.
            rekey(cluster, clients, 2, encrypted, KEY_A, LIGHT);
            LoggedMembership before = cluster.awaitRingOfAll(CHANGE);
            assertThat(sharesInClear(cluster, clients)).isZero();
            rekey(cluster, clients, 1, encrypted, KEY_B, HEAVY);
            rekey(cluster, clients, 3, encrypted, KEY_A, HEAVY);
            // corosync logs and stalls in the same way until it has dropped its last key.
            rekey(cluster, clients, 1, clear, KEY_A, LIGHT);
            assertThat(sharesInClear(cluster, clients)).isEqualTo(1);
            assertOneUndisturbedRing(cluster, before);
            for (ClusterNode node : phaseWitnesses(cluster)) {
                assertThat(cryptoPhases(node)).as("%s", node).containsExactly(1, 2, 1, 2, 1, 2, 1, 2);
            }
        }
    }

    /**
     * Returns the Quorate nodes, which enter the last phase only when every member has announced it. corosync's log is
     * unreliable here, because it has several lines for each unencrypted packet and then loses some lines.
     */
    private static List<ClusterNode> phaseWitnesses(Cluster cluster) {
        return List.of(cluster.node(2), cluster.node(3));
    }

    /**
     * Returns the phases that a node has logged. Each key change first switches to the new key, and drops the old one
     * when all nodes have switched (spec 30 §6.3).
     */
    private static List<Integer> cryptoPhases(ClusterNode node) {
        return node.log()
                .linesWith(PHASE)
                .map(text -> Character.digit(text.charAt(text.indexOf(PHASE) + PHASE.length()), 10))
                .toList();
    }

    /** Reloads while messages flow; nothing is lost, and a node that starts with the new key finds the ring. */
    private static void rekey(
            Cluster cluster, List<CpgClient> clients, int asked, RingSettings settings, byte[] key, Load load) {
        long phases = cryptoPhases(phaseWitnesses(cluster).getFirst()).size() + 2;
        clients.forEach(CpgClient::reset);
        clients.forEach(client -> client.send(load.messages, load.sizes, load.rate));
        cluster.rewriteAll(settings, key);
        reload(cluster.node(asked));
        DeliveryAssertions.awaitDelivered(clients, load.messages * clients.size(), Duration.ofSeconds(60));
        DeliveryAssertions.assertEqual(clients);
        // The tool does not wait for the key change, and the messages may all be delivered before it completes.
        for (ClusterNode node : phaseWitnesses(cluster)) {
            Deadline.in(CHANGE)
                    .await(
                            node + " has only the new key",
                            () -> node.log().linesWith(PHASE).count() >= phases,
                            () -> cryptoPhases(node).toString());
        }
    }

    /** Returns the fraction of unencrypted packets among those that node 2 receives while messages flow. */
    private static double sharesInClear(Cluster cluster, List<CpgClient> clients) {
        try (PacketCapture capture = PacketCapture.of(cluster.node(2), 0)) {
            clients.forEach(CpgClient::reset);
            clients.forEach(client -> client.send(50, List.of(100), 20));
            DeliveryAssertions.awaitDelivered(clients, 150, Duration.ofSeconds(20));
            List<byte[]> seen = capture.payloads();
            assertThat(seen).hasSizeGreaterThan(50);
            long clear = seen.stream()
                    .filter(packet -> packet.length > 8
                            && packet[0] == KNET_VERSION
                            && packet[2] == 0
                            && packet[3] >= 1
                            && packet[3] <= 3)
                    .count();
            return (double) clear / seen.size();
        }
    }

    @Test
    void aRefusedReloadChangesNothingAndIsAnsweredAlike() {
        try (Cluster cluster = Cluster.of("reload-refused", RING, REAL, QUORATE, QUORATE)) {
            cluster.form();
            LoggedMembership before = cluster.awaitRingOfAll(CHANGE);
            for (RingSettings wrong :
                    List.of(RING.with("token", "abc"), RING.with("token", "5"), RING.with("crypto_cipher", "rot13"))) {
                cluster.rewriteAll(wrong, KEY_A);
                ExternalCommand.Outcome real = cluster.node(1).run("corosync-cfgtool", "-R");
                ExternalCommand.Outcome ours = cluster.node(2).run("corosync-cfgtool", "-R");
                assertThat(real.exit()).as("%s", real).isPositive();
                assertThat(ours.exit()).as("%s %s", wrong.totem(), ours).isEqualTo(real.exit());
                assertThat(ours.stdout() + ours.stderr()).isEqualTo(real.stdout() + real.stderr());
                awaitKey(cluster.node(2), "runtime.config.totem.token", "u32", Integer.toString(TOKEN_MS));
            }
            changeToken(cluster, 2, TOKEN_MS + 1500);
            assertOneUndisturbedRing(cluster, before);
        }
    }

    /**
     * One node cannot parse its file. The others apply the change, that node keeps its configuration, and no node
     * leaves.
     */
    @Test
    void aNodeThatCannotReadItsFileKeepsWhatItHas() {
        try (Cluster cluster = Cluster.of("reload-one-refuses", RING, REAL, QUORATE, QUORATE)) {
            cluster.form();
            LoggedMembership before = cluster.awaitRingOfAll(CHANGE);
            cluster.rewriteAll(RING.with("token", Integer.toString(TOKEN_MS + 1500)), KEY_A);
            cluster.node(3).writeFiles("totem {\n", KEY_A);
            reload(cluster.node(1));
            awaitKey(cluster.node(1), "runtime.config.totem.token", "u32", Integer.toString(TOKEN_MS + 1500));
            awaitKey(cluster.node(2), "runtime.config.totem.token", "u32", Integer.toString(TOKEN_MS + 1500));
            awaitKey(cluster.node(3), "runtime.config.totem.token", "u32", Integer.toString(TOKEN_MS));
            Deadline.seconds(10)
                    .await(
                            "node 3 says why",
                            () -> cluster.node(3)
                                    .log()
                                    .linesWith("Missing closing brace")
                                    .findAny()
                                    .isPresent());
            assertOneUndisturbedRing(cluster, before);
        }
    }
}
