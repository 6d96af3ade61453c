package org.quorate.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.quorate.base.StatusCode;
import org.quorate.config.CryptoParameters;

/** Tests knet, Totem and the services together, on a perfect network in virtual time. */
final class NodeTest {
    private static CryptoParameters aes256() {
        byte[] key = new byte[256];
        for (int i = 0; i < key.length; i++) {
            key[i] = (byte) (i * 7);
        }
        return new CryptoParameters("nss", CryptoParameters.Cipher.AES256, CryptoParameters.Hash.SHA256, key);
    }

    private static InMemoryNodeNetwork ring(int nodes, CryptoParameters crypto) {
        InMemoryNodeNetwork network = new InMemoryNodeNetwork(nodes, crypto);
        network.startAll();
        network.run(10_000);
        return network;
    }

    private static void assertRing(InMemoryNodeNetwork network, Integer... ids) {
        for (int id : ids) {
            assertThat(network.station(id).members())
                    .as("members at node %d", id)
                    .containsExactly(ids);
        }
    }

    @Test
    void threeNodesFormARingWithQuorum() {
        InMemoryNodeNetwork network = ring(3, CryptoParameters.NONE);
        assertRing(network, 1, 2, 3);
        for (InMemoryNodeNetwork.TestNode testNode : network.stations) {
            assertThat(testNode.isQuorate()).isTrue();
            assertThat(testNode.lines)
                    .contains("[MAIN] Completed service synchronization, ready to provide service.")
                    .contains("[QUORUM] This node is within the primary component and will provide service.");
            assertThat(testNode.node().cmap().getString("runtime.members.3.status"))
                    .isEqualTo("joined");
            assertThat(testNode.readyCount).isPositive();
        }
        assertThat(network.station(1).node().stats("stats.srp.orf_token_rx").values())
                .first()
                .satisfies(value -> assertThat(value.asLong()).isGreaterThan(10));
    }

    @Test
    void encryptedNodesFormARing() {
        assertRing(ring(3, aes256()), 1, 2, 3);
    }

    @Test
    void aLostNodeIsLeftBehindAndMergesAgain() {
        InMemoryNodeNetwork network = ring(3, CryptoParameters.NONE);
        network.cutOff(3);
        network.run(3650 + 4380 + 2000);
        assertRing(network, 1, 2);
        assertThat(network.station(1).isQuorate()).isTrue();
        assertThat(network.station(3).isQuorate()).isFalse();
        assertThat(network.station(3).members()).containsExactly(3);

        network.heal();
        network.run(10_000);
        assertRing(network, 1, 2, 3);
        assertThat(network.station(3).isQuorate()).isTrue();
    }

    @Test
    void aCrashedNodeComesBackWithAHigherRing() {
        InMemoryNodeNetwork network = ring(3, CryptoParameters.NONE);
        long before = network.station(2).stored.ringSequence();
        network.station(2).kill();
        network.run(12_000);
        assertRing(network, 1, 3);
        network.station(2).start();
        network.run(10_000);
        assertRing(network, 1, 2, 3);
        assertThat(network.station(2).stored.ringSequence()).isGreaterThan(before);
    }

    @Test
    void aStoppedNodeLeavesAtOnce() {
        InMemoryNodeNetwork network = ring(3, CryptoParameters.NONE);
        network.station(2).node().shutDown(network.nowNanos());
        network.run(2_000);
        assertThat(network.station(2).exitStatus).isZero();
        assertThat(network.station(2).lines)
                .contains("[MAIN] Node was shut down by a signal", "[SERV] Unloading all Corosync service engines.");
        assertRing(network, 1, 3);
        assertThat(network.station(1).isQuorate()).isTrue();
    }

    @Test
    void groupMessagesArriveEverywhereInOneOrder() {
        InMemoryNodeNetwork network = ring(3, CryptoParameters.NONE);
        for (InMemoryNodeNetwork.TestNode testNode : network.stations) {
            assertThat(testNode.node().cpgJoin(network.nowNanos(), 7, 100, bytes("g")))
                    .isEqualTo(StatusCode.OK);
        }
        network.run(1_000);
        for (int i = 0; i < 20; i++) {
            for (InMemoryNodeNetwork.TestNode testNode : network.stations) {
                byte[] message = bytes("m" + i);
                assertThat(testNode.node().cpgSend(network.nowNanos(), 7, message, 0, message.length))
                        .isEqualTo(StatusCode.OK);
            }
        }
        network.run(2_000);
        List<String> expected = new ArrayList<>(network.station(1).delivered);
        assertThat(expected).hasSize(60).contains("1:m0", "2:m19", "3:m19");
        for (InMemoryNodeNetwork.TestNode testNode : network.stations) {
            assertThat(testNode.delivered).isEqualTo(expected);
            assertThat(testNode.groups.getLast().members()).hasSize(3);
        }
    }

    @Test
    void aStalledRingRefusesRequestsInsteadOfLosingThem() {
        InMemoryNodeNetwork network = ring(3, CryptoParameters.NONE);
        Node node = network.station(1).node();
        // No token arrives, because the virtual clock does not advance.
        long now = network.nowNanos();
        int accepted = 0;
        while (accepted < 1_000_000 && node.setExpectedVotes(now, 4 + accepted % 2) == StatusCode.OK) {
            accepted++;
        }
        assertThat(node.setExpectedVotes(now, 3)).isEqualTo(StatusCode.TRY_AGAIN);
        assertThat(node.setVotes(now, 1, 2)).isEqualTo(StatusCode.TRY_AGAIN);
        assertThat(node.kill(now, 2, "Killed by a test")).isEqualTo(StatusCode.TRY_AGAIN);

        network.run(5_000);

        for (InMemoryNodeNetwork.TestNode station : network.stations) {
            assertThat(Objects.requireNonNull(station.node().quorumStatus().votes())
                            .highestExpected())
                    .isEqualTo(4 + (accepted - 1) % 2);
        }
        assertThat(node.setExpectedVotes(network.nowNanos(), 3)).isEqualTo(StatusCode.OK);
    }

    @Test
    void administrationReachesTheWholeRing() {
        InMemoryNodeNetwork network = ring(3, CryptoParameters.NONE);
        assertThat(network.station(1).node().setExpectedVotes(network.nowNanos(), 4))
                .isEqualTo(StatusCode.OK);
        network.run(1_000);
        QuorumView status = network.station(3).node().quorumStatus();

        assertThat(Objects.requireNonNull(status.votes()).highestExpected()).isEqualTo(4);

        assertThat(network.station(1).node().kill(network.nowNanos(), 9, "x")).isEqualTo(StatusCode.NOT_EXIST);
        assertThat(network.station(1).node().kill(network.nowNanos(), 2, "Killed by a test"))
                .isEqualTo(StatusCode.OK);
        network.run(1_000);
        assertThat(network.station(2).exitStatus).isEqualTo(255);

        assertThat(network.station(3).node().shutDownByRequest(network.nowNanos(), 1, true))
                .isEqualTo(StatusCode.OK);
        network.run(20_000);
        assertThat(network.station(3).exitStatus).isZero();
        assertThat(network.station(1).lines).contains("[CFG] Node 3 was shut down by sysadmin");
        assertRing(network, 1);
    }

    @Test
    void aRefusedReloadChangesNothing() {
        InMemoryNodeNetwork network = ring(2, CryptoParameters.NONE);
        assertThat(network.station(1).node().reload(network.nowNanos(), 1)).isEqualTo(StatusCode.OK);
        network.run(1_000);
        assertThat(network.station(2).lines)
                .contains("[CFG] Config reload requested by node 1", "[CFG] there is no file");
        assertThat(network.station(2).node().cmap().get("config.totemconfig_reload_in_progress"))
                .satisfies(value -> assertThat(value.asLong()).isZero());
    }

    @Test
    void theSameInputsGiveTheSameBytes() {
        assertThat(ring(3, aes256()).traceHash).isEqualTo(ring(3, aes256()).traceHash);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
