package org.quorate.system;

import static org.quorate.system.NodeImplementation.QUORATE;
import static org.quorate.system.NodeImplementation.REAL;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests Totem over plain UDP on links whose MTU is smaller than its messages. The largest messages, those of a
 * recovery, exceed even Ethernet's 1500 bytes. They occur only when a node crashes under load, and the others must then
 * form a new ring.
 */
class SmallPacketsTest extends InteropTest {
    private static final Duration CHANGE = Duration.ofSeconds(30);
    private static final int MESSAGES = 100_000;

    static Stream<Arguments> some() {
        return Stream.of(
                Arguments.of("udpu", true, 1500, List.of(QUORATE, QUORATE, REAL)),
                Arguments.of("udp", false, 1280, List.of(REAL, QUORATE, QUORATE)));
    }

    static Stream<Arguments> all() {
        List<Arguments> all = new ArrayList<>();
        for (String transport : new String[] {"udpu", "udp"}) {
            for (boolean ipv6 : new boolean[] {false, true}) {
                for (int mtu : new int[] {1280, 1400, 1500, 9000}) {
                    all.add(Arguments.of(transport, ipv6, mtu, List.of(QUORATE, QUORATE, QUORATE)));
                    all.add(Arguments.of(transport, ipv6, mtu, List.of(REAL, QUORATE, QUORATE)));
                    all.add(Arguments.of(transport, ipv6, mtu, List.of(QUORATE, REAL, REAL)));
                }
            }
        }
        return ShardPart.of(all.stream());
    }

    @ParameterizedTest
    @MethodSource("some")
    void aNodeDiesUnderLoad(String transport, boolean ipv6, int mtu, List<NodeImplementation> kinds) {
        aNodeDiesUnderLoad(transport, ipv6, List.of(mtu, mtu, mtu), kinds);
    }

    private static void aNodeDiesUnderLoad(
            String transport, boolean ipv6, List<Integer> mtus, List<NodeImplementation> kinds) {
        RingSettings settings = RingSettings.quick().withTransport(transport);
        try (Cluster cluster = Cluster.of(
                "small-packets", ipv6 ? settings.withIpv6() : settings, kinds.toArray(NodeImplementation[]::new))) {
            cluster.nodes().forEach(node -> cluster.faults().setMtu(node.id(), 0, mtus.get(node.id() - 1)));
            cluster.startAll();
            cluster.awaitRingOfAll(CHANGE);
            List<CpgClient> clients = cluster.joinGroup("load", 1, 2, 3);
            clients.forEach(client -> client.send(MESSAGES, List.of(100, 1300, 5000), 0));
            DeliveryAssertions.awaitDelivered(clients, 2000, CHANGE);

            cluster.node(3).kill();
            cluster.awaitRing(CHANGE, 1, 2);
            List<CpgClient> survivors = clients.subList(0, 2);
            long before = survivors.getFirst().account().count();
            DeliveryAssertions.awaitDelivered(survivors, before + 1000, CHANGE);
        }
    }

    @Tag("soak")
    @ParameterizedTest
    @MethodSource("all")
    void aNodeDiesUnderLoadWhateverTheMtu(String transport, boolean ipv6, int mtu, List<NodeImplementation> kinds) {
        aNodeDiesUnderLoad(transport, ipv6, mtu, kinds);
    }

    /**
     * The nodes on one network have different MTUs, so a packet that is too large for a neighbor never arrives there.
     * corosync forms no ring in this case.
     */
    @Tag("soak")
    @ParameterizedTest
    @CsvSource({"udpu,false", "udpu,true", "udp,false", "udp,true"})
    void neighboursDifferInTheirMtu(String transport, boolean ipv6) {
        aNodeDiesUnderLoad(transport, ipv6, List.of(1280, 1500, 9000), List.of(QUORATE, QUORATE, QUORATE));
        aNodeDiesUnderLoad(transport, ipv6, List.of(9000, 1400, 1280), List.of(QUORATE, QUORATE, QUORATE));
    }
}
