package org.quorate.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.config.key.TotemKeys.TOKEN_MS;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.base.IpAddress;
import org.quorate.base.StatusCode;
import org.quorate.config.LinkParameters;
import org.quorate.config.MulticastParameters;
import org.quorate.config.cmap.CmapValue;
import org.quorate.knet.SendError;

/** Tests the transports without knet, and how all transports handle messages that the host fails to send. */
final class PlainUdpTransportTest {
    private final List<MemoryHost> hosts = InMemoryNodeNetwork.hosts(3);
    private final InMemoryNodeNetwork inMemoryNodeNetwork = new InMemoryNodeNetwork(hosts);

    private void form(String transport) {
        hosts.forEach(host -> host.addFile(InMemoryNodeNetwork.FILE, bytes(conf(transport))));
        inMemoryNodeNetwork.startAll();
        inMemoryNodeNetwork.run(15_000);
        assertThat(inMemoryNodeNetwork.station(1).members()).containsExactly(1, 2, 3);
    }

    private static String conf(String transport) {
        StringBuilder conf = new StringBuilder("totem {\nversion: 2\ncluster_name: vec\ntransport: ")
                .append(transport)
                .append("\n}\nquorum {\nprovider: corosync_votequorum\n}\nnodelist {\n");
        for (int id = 1; id <= 3; id++) {
            conf.append("node {\nnodeid: ").append(id).append("\nring0_addr: ");
            conf.append(InMemoryNodeNetwork.address(id)).append("\n}\n");
        }
        return conf + "}\n";
    }

    private void assertMessagesReachAll() {
        for (int id = 1; id <= 3; id++) {
            assertThat(inMemoryNodeNetwork
                            .station(id)
                            .node()
                            .cpgJoin(inMemoryNodeNetwork.nowNanos(), 7, 100, bytes("g")))
                    .isEqualTo(StatusCode.OK);
        }
        inMemoryNodeNetwork.run(1_000);
        byte[] message = bytes("over udp");
        assertThat(inMemoryNodeNetwork
                        .station(2)
                        .node()
                        .cpgSend(inMemoryNodeNetwork.nowNanos(), 7, message, 0, message.length))
                .isEqualTo(StatusCode.OK);
        inMemoryNodeNetwork.run(1_000);
        for (int id = 1; id <= 3; id++) {
            assertThat(inMemoryNodeNetwork.station(id).delivered).containsExactly("2:over udp");
        }
    }

    @Test
    void udpuNodesFormARingAndSpeakTotemOnly() {
        form("udpu");
        assertThat(inMemoryNodeNetwork.station(1).lines)
                .contains(
                        "[TOTEM] Initializing transport (UDP/IP Unicast).",
                        "[TOTEM] Configuring link 0",
                        "[TOTEM] adding new UDPU member {10.0.0.3}",
                        "[TOTEM] The network interface [10.0.0.1] is now up.")
                .noneMatch(line -> line.startsWith("[KNET]"));
        assertMessagesReachAll();
        // Totem's own header starts with the magic 0xC070 and version 3.
        assertThat(inMemoryNodeNetwork.station(1).lastSent[2]).isEqualTo((byte) 3);
        assertThat(inMemoryNodeNetwork.station(1).node().peers())
                .allMatch(PeerStatus::reachable)
                .filteredOn(peer -> !peer.local())
                .allSatisfy(peer -> assertThat(peer.links()).singleElement().satisfies(link -> {
                    assertThat(link.mtu()).isEqualTo(1410);
                    assertThat(link.transport()).isEmpty();
                }));
        assertThat(inMemoryNodeNetwork.station(1).node().stats("stats.knet.")).isEmpty();

        inMemoryNodeNetwork.cutOff(3);
        inMemoryNodeNetwork.run(15_000);
        assertThat(inMemoryNodeNetwork.station(1).members()).containsExactly(1, 2);
        assertThat(inMemoryNodeNetwork.station(1).node().peers().get(2).reachable())
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "udpu, '; allow that in both directions on both machines'",
        "udp, ' or multicast, or its cluster_name, from which the multicast address is made, is not '"
    })
    void whatMayKeepAMemberOutIsNamedOnce(String transport, String cause) {
        form(transport);
        inMemoryNodeNetwork.cutOff(3);
        inMemoryNodeNetwork.run(200_000);
        assertThat(inMemoryNodeNetwork.station(1).lines)
                .filteredOn(line -> line.contains("has not been in the ring"))
                .singleElement()
                .asString()
                .startsWith(
                        "[TOTEM] node 3 (10.0.0.3) has not been in the ring for 30 s: it is down or unreachable, or a firewall"
                                + " drops UDP port 5405" + cause);
    }

    @ParameterizedTest
    @CsvSource({"udpu,1232", "udp,1232", "udpu#netmtu: 1400,1400"})
    void noDatagramNeedsFragmentsUnlessAsked(String transport, int largest) {
        form(transport.replace('#', '\n'));
        assertThat(inMemoryNodeNetwork.station(1).node().cpgJoin(inMemoryNodeNetwork.nowNanos(), 7, 100, bytes("g")))
                .isEqualTo(StatusCode.OK);
        inMemoryNodeNetwork.run(1_000);
        byte[] message = new byte[100_000];
        assertThat(inMemoryNodeNetwork
                        .station(1)
                        .node()
                        .cpgSend(inMemoryNodeNetwork.nowNanos(), 7, message, 0, message.length))
                .isEqualTo(StatusCode.OK);
        inMemoryNodeNetwork.run(1_000);
        // Space is left for the second header of a recovery message.
        assertThat(inMemoryNodeNetwork.station(1).largestSent).isEqualTo(largest - 45);
    }

    @Test
    void udpNodesReachAllWithOneDatagram() {
        form("udp");
        assertThat(inMemoryNodeNetwork.station(1).lines)
                .contains(
                        "[TOTEM] Initializing transport (UDP/IP Multicast).",
                        "[TOTEM] The network interface [10.0.0.1] is now up.")
                .noneMatch(line -> line.contains("member {") || line.startsWith("[KNET]"));
        assertThat(inMemoryNodeNetwork
                        .station(1)
                        .node()
                        .configuration()
                        .knet()
                        .links()
                        .getFirst()
                        .multicast())
                .isEqualTo(new MulticastParameters(IpAddress.of("239.192.3.8"), 1, false));
        assertMessagesReachAll();
    }

    /** This matches corosync, whose nodes would otherwise be left behind. */
    @Test
    void aReloadLeavesTheGroupAsItIs() {
        form("udp");
        hosts.forEach(host -> host.addFile(
                InMemoryNodeNetwork.FILE,
                bytes(conf("udp\ninterface {\nlinknumber: 0\nmcastport: 5505\nmcastaddr: 239.1.1.1\n}\ntoken: 4000"))));
        assertThat(inMemoryNodeNetwork.station(1).node().reload(inMemoryNodeNetwork.nowNanos(), 1))
                .isEqualTo(StatusCode.OK);
        inMemoryNodeNetwork.run(1_000);
        LinkParameters link = inMemoryNodeNetwork
                .station(2)
                .node()
                .configuration()
                .knet()
                .links()
                .getFirst();
        assertThat(link.port()).isEqualTo(5405);
        assertThat(link.multicast()).isEqualTo(new MulticastParameters(IpAddress.of("239.192.3.8"), 1, false));
        assertThat(inMemoryNodeNetwork.station(2).node().configuration().totem().get(TOKEN_MS))
                .isEqualTo(4650);
        assertThat(inMemoryNodeNetwork.station(2).lines)
                .anyMatch(line ->
                        line.startsWith("[CFG] Link 0 stays with 239.192.3.8 port 5405, ttl 1, until a restart"));
    }

    @Test
    void aStrangerIsNotHeard() {
        form("udpu");
        long before = rxDropped();
        byte[] junk = bytes("this is no totem message at all");
        inMemoryNodeNetwork
                .station(1)
                .node()
                .onDatagram(
                        inMemoryNodeNetwork.nowNanos(), 0, InMemoryNodeNetwork.address(9), 1234, junk, 0, junk.length);
        assertThat(inMemoryNodeNetwork.station(1).lines).noneMatch(line -> line.contains("bad magic number"));
        inMemoryNodeNetwork
                .station(1)
                .node()
                .onDatagram(
                        inMemoryNodeNetwork.nowNanos(), 0, InMemoryNodeNetwork.address(2), 1234, junk, 0, junk.length);
        assertThat(inMemoryNodeNetwork.station(1).lines).anyMatch(line -> line.contains("bad magic number"));
        assertThat(rxDropped()).isEqualTo(before);
    }

    private long rxDropped() {
        String key = "stats.srp.rx_msg_dropped";
        return Objects.requireNonNull(
                        inMemoryNodeNetwork.station(1).node().stats(key).get(key))
                .asLong();
    }

    @ParameterizedTest
    @CsvSource({"knet,0", "udpu,40", "udp,40"})
    void whatIsNotSentIsCountedAndToldWithoutAFlood(String transport, int continuous) {
        form(transport);
        Node node = inMemoryNodeNetwork.station(1).node();
        for (int i = 0; i < 20; i++) {
            node.onSendError(inMemoryNodeNetwork.nowNanos(), 0, 2, SendError.NOT_PERMITTED, 0, 2);
            node.onSendError(inMemoryNodeNetwork.nowNanos(), 0, 2, SendError.NOT_PERMITTED, 0, 0);
        }
        assertThat(node.stats("stats.srp.unsent."))
                .containsExactly(Map.entry("stats.srp.unsent.not_permitted", CmapValue.u64(40)));
        assertThat(node.stats("stats.srp.continuous_sendmsg_failures")).containsValue(CmapValue.u32(continuous));
        inMemoryNodeNetwork.run(2_000);
        assertThat(unsent())
                .containsExactly("[TOTEM] 40 messages were not sent (link 0 to node 2): Operation not permitted. "
                        + "A firewall of this machine drops its outgoing UDP; allow the ports of totem");

        for (int second = 0; second < 70; second++) {
            node.onSendError(inMemoryNodeNetwork.nowNanos(), 0, 2, SendError.NOT_PERMITTED, 0, 1);
            inMemoryNodeNetwork.run(1_000);
        }
        assertThat(unsent()).hasSize(2);
        inMemoryNodeNetwork.run(5_000);
        assertThat(node.stats("stats.srp.continuous_sendmsg_failures")).containsValue(CmapValue.u32(0));
    }

    private List<String> unsent() {
        return inMemoryNodeNetwork.station(1).lines.stream()
                .filter(line -> line.contains("not sent"))
                .toList();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
