package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.NodeImplementation.QUORATE;
import static org.quorate.system.NodeImplementation.REAL;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * corosync and Quorate form one ring with every crypto setting. The module knet tests every cipher with recorded
 * packets, so most ciphers run here only in the soak tests.
 */
class MixedRingTest extends InteropTest {
    /** The MTU is about 500 bytes before discovery, and about 1400 bytes on Ethernet after it. */
    private static final int SMALLEST_DISCOVERED = 1000;

    /**
     * A probe that a starting node answers late counts as lost. corosync then keeps the smallest MTU until its next
     * discovery, by default after half a minute.
     */
    private static final RingSettings RING = RingSettings.steady().with("knet_pmtud_interval", "3");

    static Stream<Arguments> rings() {
        List<RingSettings> settings = new ArrayList<>();
        settings.add(RING);
        for (String model : new String[] {"nss", "openssl"}) {
            settings.add(RING.withCrypto(model, "aes256", "sha256"));
            settings.add(RING.withCrypto(model, "aes128", "sha1"));
            settings.add(RING.withCrypto(model, "aes192", "sha384"));
        }
        return settings.stream()
                .flatMap(each -> Stream.of(
                        Arguments.of(each, List.of(REAL, QUORATE, QUORATE)),
                        Arguments.of(each, List.of(QUORATE, REAL, REAL))));
    }

    static Stream<Arguments> someRings() {
        return Stream.of(
                Arguments.of(RING.withCrypto("nss", "aes256", "sha256"), List.of(REAL, QUORATE, QUORATE)),
                Arguments.of(RING.withCrypto("openssl", "aes128", "sha1"), List.of(QUORATE, REAL, REAL)),
                Arguments.of(RING, List.of(QUORATE, REAL, REAL)));
    }

    @Tag("soak")
    @ParameterizedTest
    @MethodSource("rings")
    void bothKindsFormOneRingWithEveryCipher(RingSettings settings, List<NodeImplementation> kinds) {
        bothKindsFormOneRing(settings, kinds);
    }

    @ParameterizedTest
    @MethodSource("someRings")
    void bothKindsFormOneRing(RingSettings settings, List<NodeImplementation> kinds) {
        try (Cluster cluster = Cluster.of("mixed-ring", settings, kinds.toArray(NodeImplementation[]::new))) {
            cluster.form();

            // A ring forms at the smallest MTU; each node's discovery ends when its own links have been probed.
            Deadline.seconds(20)
                    .await(
                            "one discovered path MTU at every node",
                            () -> pathMtus(cluster).allMatch(mtu -> mtu > SMALLEST_DISCOVERED)
                                    && pathMtus(cluster).distinct().count() == 1,
                            () -> pathMtus(cluster).toList().toString());
            cluster.realNodes().forEach(node -> assertEqualMembers(cluster, node));
            cluster.nodes()
                    .forEach(node -> assertThat(node.isQuorate()).as("%s", node).isTrue());
        }
    }

    private static Stream<Long> pathMtus(Cluster cluster) {
        return cluster.nodes().stream()
                .flatMap(node ->
                        cluster.nodes().stream().filter(peer -> peer != node).map(peer -> node.pathMtu(peer.id(), 0)));
    }

    /** Asserts that corosync's tools show every node in the same way. */
    private static void assertEqualMembers(Cluster cluster, CorosyncTestNode node) {
        assertThat(node.quorumStatus())
                .containsPattern("Nodes: +3\n")
                .containsPattern("Quorate: +Yes\n")
                .containsPattern("Expected votes: +3\n")
                .containsPattern("Total votes: +3\n");
        for (ClusterNode member : cluster.nodes()) {
            assertThat(node.quorumStatus())
                    .containsPattern(" " + member.id() + " +1 +node" + member.id()
                            + (member == node ? " \\(local\\)" : "") + "\n");
        }
        for (ClusterNode peer : cluster.nodes()) {
            if (peer != node) {
                assertThat(node.knownNodes())
                        .containsPattern("nodeid: +" + peer.id() + " reachable\n   LINK: 0 udp \\("
                                + TestNetworkNamespace.address(node.id(), 0) + "->"
                                + TestNetworkNamespace.address(peer.id(), 0)
                                + "\\) enabled connected mtu: \\d{4}\n");
            }
        }
    }
}
