package org.quorate.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.config.key.TotemKeys.CONSENSUS_MS;
import static org.quorate.config.key.TotemKeys.TOKEN_MS;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.quorate.base.StatusCode;
import org.quorate.config.LinkMode;
import org.quorate.config.cmap.CmapType;
import org.quorate.config.cmap.CmapValue;

/** Tests reloads in virtual time, with nodes that each read their own corosync.conf. */
final class ReloadTest {
    private static final String KEY_FILE = "/etc/corosync/authkey";

    private final List<MemoryHost> hosts;
    private final InMemoryNodeNetwork inMemoryNodeNetwork;

    ReloadTest() {
        hosts = InMemoryNodeNetwork.hosts(4);
        inMemoryNodeNetwork = new InMemoryNodeNetwork(hosts);
    }

    // ---- files

    private void writeAll(String conf) {
        hosts.forEach(host -> write(host, conf));
    }

    private static void write(MemoryHost host, String conf) {
        host.addFile(InMemoryNodeNetwork.FILE, bytes(conf));
    }

    private static String conf(int nodes, int links, String totem) {
        StringBuilder text = new StringBuilder("totem {\nversion: 2\ncluster_name: reload\n" + totem + "}\n");
        text.append("quorum {\nprovider: corosync_votequorum\n}\nnodelist {\n");
        for (int id = 1; id <= nodes; id++) {
            text.append("node {\nnodeid: ")
                    .append(id)
                    .append("\nname: n")
                    .append(id)
                    .append('\n');
            for (int link = 0; link < links; link++) {
                text.append("ring")
                        .append(link)
                        .append("_addr: ")
                        .append(InMemoryNodeNetwork.address(id, link))
                        .append('\n');
            }
            text.append("}\n");
        }
        return text.append("}\n").toString();
    }

    private static String twoNodeConf(int version) {
        return conf(2, 1, "config_version: " + version + "\n").replace("quorum {", "quorum {\ntwo_node: 1");
    }

    private void writeKeys(int variant) {
        byte[] key = new byte[256];
        for (int i = 0; i < key.length; i++) {
            key[i] = (byte) (i * 7 + variant);
        }
        hosts.forEach(host -> host.addFile(KEY_FILE, key));
    }

    // ---- steps

    private void form(int nodes, String conf) {
        writeAll(conf);
        for (int id = 1; id <= nodes; id++) {
            inMemoryNodeNetwork.station(id).start();
        }
        inMemoryNodeNetwork.run(15_000);
        assertRing(nodes);
    }

    private void assertRing(int nodes) {
        Integer[] ids = new Integer[nodes];
        for (int id = 1; id <= nodes; id++) {
            ids[id - 1] = id;
        }
        for (int id : ids) {
            assertThat(inMemoryNodeNetwork.station(id).members())
                    .as("members at node %d", id)
                    .containsExactly(ids);
        }
    }

    private void reload() {
        assertThat(inMemoryNodeNetwork.station(1).node().reload(inMemoryNodeNetwork.nowNanos(), 1))
                .isEqualTo(StatusCode.OK);
        inMemoryNodeNetwork.run(1_000);
    }

    private static long memberships(InMemoryNodeNetwork.TestNode testNode) {
        return testNode.lines.stream()
                .filter(line -> line.contains("A new membership"))
                .count();
    }

    private boolean isQuorate(int station) {
        return inMemoryNodeNetwork.station(station).isQuorate();
    }

    private long number(int station, String key) {
        return Objects.requireNonNull(
                        inMemoryNodeNetwork.station(station).node().cmap().get(key), key)
                .asLong();
    }

    private List<String> pending() {
        return inMemoryNodeNetwork.station(1).node().cmap().withPrefix("config.reload_pending.").values().stream()
                .map(CmapValue::asString)
                .toList();
    }

    // ---- Scenarios

    @Test
    void aNodeWhoseReloadIsLateGivesUpTwoNodeWhenTheClusterGrows() {
        form(2, twoNodeConf(1));
        inMemoryNodeNetwork.hangingDisks.add(hosts.get(1));
        writeAll(conf(3, 1, "config_version: 2\n"));
        reload();
        assertThat(isQuorate(2)).isTrue();

        inMemoryNodeNetwork.cutOff(2);
        inMemoryNodeNetwork.station(3).start();
        inMemoryNodeNetwork.run(20_000);
        assertThat(List.of(isQuorate(1), isQuorate(2), isQuorate(3))).containsExactly(true, false, true);

        inMemoryNodeNetwork.hangingDisks.clear();
        inMemoryNodeNetwork.heal();
        inMemoryNodeNetwork.run(20_000);
        assertRing(3);
        assertThat(isQuorate(2)).isTrue();
    }

    @Test
    void aLateReloadThatAddsNoVotesKeepsTwoNode() {
        form(2, twoNodeConf(1));
        inMemoryNodeNetwork.hangingDisks.add(hosts.get(1));
        writeAll(twoNodeConf(2));
        reload();
        inMemoryNodeNetwork.cutOff(1);
        inMemoryNodeNetwork.run(20_000);
        assertThat(isQuorate(2)).isTrue();
    }

    @Test
    void aNodeThatReadsANewKeyLateReturnsToTheRing() {
        writeKeys(0);
        form(3, conf(3, 1, "crypto_cipher: aes256\ncrypto_hash: sha256\n"));
        for (int seconds : List.of(1, 5, 20)) {
            inMemoryNodeNetwork.hangingDisks.add(hosts.get(1));
            writeKeys(seconds);
            reload();
            inMemoryNodeNetwork.run(seconds * 1000L);
            assertThat(List.of(isQuorate(1), isQuorate(3))).containsOnly(true);
            inMemoryNodeNetwork.hangingDisks.clear();
            inMemoryNodeNetwork.run(20_000);
            assertRing(3);
        }
    }

    @Test
    void aTokenChangeReachesAllThatIsDerivedFromIt() {
        form(3, conf(3, 1, ""));
        long before = memberships(inMemoryNodeNetwork.station(2));
        int mark = inMemoryNodeNetwork.station(2).lines.size();
        writeAll(conf(3, 1, "token: 6000\n"));
        reload();
        for (int id = 1; id <= 3; id++) {
            Node node = inMemoryNodeNetwork.station(id).node();
            assertThat(node.configuration().totem().get(TOKEN_MS)).isEqualTo(6650);
            assertThat(node.configuration().totem().get(CONSENSUS_MS)).isEqualTo(7980);
            assertThat(node.configuration().knet().links().getFirst().pingTimeoutMs())
                    .isEqualTo(3325);
            assertThat(number(id, "runtime.config.totem.token")).isEqualTo(6650);
            assertThat(number(id, "runtime.config.totem.interface.0.knet_ping_interval"))
                    .isEqualTo(1662);
            assertThat(number(id, "config.reload_status")).isEqualTo(1);
            assertThat(number(id, "config.reload_in_progress")).isZero();
        }
        // These are the lines that reload.json has for node 2.
        assertThat(inMemoryNodeNetwork
                        .station(2)
                        .lines
                        .subList(mark, inMemoryNodeNetwork.station(2).lines.size()))
                .filteredOn(line -> line.startsWith("["))
                .containsExactly(
                        "[CFG] Config reload requested by node 1",
                        "[TOTEM] Configuring link 0",
                        "[TOTEM] Configured link number 0: local addr: 10.0.0.2, port=5405",
                        "[KNET] pmtud: MTU manually set to: 0");
        inMemoryNodeNetwork.run(20_000);
        assertThat(memberships(inMemoryNodeNetwork.station(2))).isEqualTo(before);
    }

    @Test
    void aNodeIsAddedAndAnotherTakenAway() {
        form(3, conf(3, 1, ""));
        writeAll(conf(4, 1, ""));
        reload();
        assertThat(number(1, "runtime.config.totem.token")).isEqualTo(4300);
        inMemoryNodeNetwork.station(4).start();
        inMemoryNodeNetwork.run(15_000);
        assertRing(4);
        assertThat(Objects.requireNonNull(inMemoryNodeNetwork
                                .station(1)
                                .node()
                                .quorumStatus()
                                .votes())
                        .expectedVotes())
                .isEqualTo(4);

        inMemoryNodeNetwork.station(4).node().shutDown(inMemoryNodeNetwork.nowNanos());
        inMemoryNodeNetwork.run(3_000);
        writeAll(conf(3, 1, ""));
        reload();
        assertRing(3);
        assertThat(Objects.requireNonNull(inMemoryNodeNetwork
                                .station(1)
                                .node()
                                .quorumStatus()
                                .votes())
                        .expectedVotes())
                .isEqualTo(3);
        assertThat(inMemoryNodeNetwork.station(1).node().peers()).hasSize(3);
    }

    @Test
    void aNodeTakenAwayWhileItRunsIsLostByTheOthers() {
        form(3, conf(3, 1, ""));
        writeAll(conf(2, 1, ""));
        write(hosts.get(2), conf(3, 1, ""));
        reload();
        inMemoryNodeNetwork.run(15_000);
        assertThat(inMemoryNodeNetwork.station(1).members()).containsExactly(1, 2);
        assertThat(inMemoryNodeNetwork.station(2).members()).containsExactly(1, 2);
        assertThat(inMemoryNodeNetwork.station(3).members()).containsExactly(3);
    }

    @Test
    void aLinkIsAddedPreferredAndTakenAway() {
        form(3, conf(3, 1, ""));
        long before = memberships(inMemoryNodeNetwork.station(1));
        writeAll(conf(3, 2, ""));
        reload();
        inMemoryNodeNetwork.run(10_000);
        assertThat(inMemoryNodeNetwork.station(1).node().peers().get(1).links())
                .hasSize(2)
                .allMatch(PeerStatus.Link::connected);

        writeAll(conf(3, 2, "interface {\nlinknumber: 1\nknet_link_priority: 10\n}\n"));
        reload();
        assertThat(inMemoryNodeNetwork.station(1).lines)
                .contains("[KNET] host: host: 2 (passive) best link: 1 (pri: 10)");

        writeAll(conf(3, 1, ""));
        reload();
        inMemoryNodeNetwork.run(10_000);
        assertThat(inMemoryNodeNetwork.station(1).node().peers().get(1).links()).hasSize(1);
        assertThat(inMemoryNodeNetwork.station(1).lines.getLast()).doesNotContain("has no active links");
        assertThat(memberships(inMemoryNodeNetwork.station(1))).isEqualTo(before);
    }

    @Test
    void workingLinksStayOnTheirPortAndLaterOnesAreOnTheNewOne() {
        form(3, conf(3, 1, ""));
        long before = memberships(inMemoryNodeNetwork.station(1));
        String port = "interface {\nlinknumber: 0\nmcastport: 5505\n}\n";
        writeAll(conf(3, 1, port));
        reload();
        inMemoryNodeNetwork.run(20_000);
        assertThat(memberships(inMemoryNodeNetwork.station(1))).isEqualTo(before);
        assertThat(inMemoryNodeNetwork.station(1).lines)
                .anySatisfy(line -> assertThat(line).startsWith("[CFG] Link 0 stays on port 5405 until a restart"));

        // A new node that starts with the new port reaches all others. Changing a key in the map does not affect the
        // old nodes' ports.
        writeAll(conf(4, 1, port));
        reload();
        assertThat(inMemoryNodeNetwork
                        .station(1)
                        .node()
                        .setCmap(inMemoryNodeNetwork.nowNanos(), "totem.token", CmapValue.u32(5000)))
                .isEqualTo(StatusCode.OK);
        inMemoryNodeNetwork.station(4).start();
        inMemoryNodeNetwork.run(15_000);
        assertRing(4);
        assertThat(inMemoryNodeNetwork.station(1).node().peers())
                .extracting(peer -> peer.links().getFirst().port())
                .containsExactly(5505, 5405, 5405, 5505);

        // With two links, one is removed and added again on the new port while the other keeps working.
        writeAll(conf(4, 2, port));
        reload();
        inMemoryNodeNetwork.run(5_000);
        writeAll(conf(4, 2, "interface {\nlinknumber: 1\n}\n").replaceAll("ring0_addr.*\n", ""));
        reload();
        writeAll(conf(4, 2, port));
        reload();
        inMemoryNodeNetwork.run(5_000);
        assertRing(4);
        assertThat(inMemoryNodeNetwork.station(1).node().peers())
                .allMatch(peer -> peer.links().getFirst().port() == 5505)
                .allMatch(peer -> peer.links().getFirst().connected());
        assertThat(pending()).isEmpty();
    }

    @Test
    void whatWaitsForTheNextStartIsToldForAsLong() {
        form(2, conf(2, 1, ""));
        writeAll(conf(2, 1, "link_mode: rr\nnetmtu: 9000\n"));
        reload();
        assertThat(pending())
                .containsExactly(
                        "Modified entry 'totem.netmtu' in corosync.conf cannot be changed at run-time",
                        "Modified entry 'totem.link_mode' in corosync.conf takes effect at the next start only");
        assertThat(inMemoryNodeNetwork.station(1).node().configuration().knet().linkMode())
                .isEqualTo(LinkMode.PASSIVE);
        writeAll(conf(2, 1, "link_mode: rr\n"));
        reload();
        assertThat(pending())
                .containsExactly(
                        "Modified entry 'totem.link_mode' in corosync.conf takes effect at the next start only");
        writeAll(conf(2, 1, ""));
        reload();
        assertThat(pending()).isEmpty();
    }

    @Test
    void unsafeQuorumIsAllowedByTheFileThatBringsIt() {
        form(3, conf(3, 1, ""));
        writeAll(conf(3, 1, "").replace("quorum {", "quorum {\ntwo_node: 1\nallow_unsafe_two_node: yes"));
        reload();
        assertThat(number(2, "runtime.votequorum.two_node")).isEqualTo(1);
    }

    @Test
    void theKeyIsChangedUnderTrafficWithoutALoss() {
        writeKeys(1);
        form(3, conf(3, 1, "crypto_cipher: aes256\ncrypto_hash: sha256\n"));
        joinGroups();
        long before = memberships(inMemoryNodeNetwork.station(3));
        writeKeys(2);
        int sent = reloadUnderTraffic();
        assertDelivered(sent);
        assertThat(memberships(inMemoryNodeNetwork.station(3))).isEqualTo(before);

        // A node that still has the old key no longer receives anything.
        inMemoryNodeNetwork.station(3).kill();
        byte[] oldKey = new byte[256];
        hosts.get(2).addFile(KEY_FILE, oldKey);
        inMemoryNodeNetwork.run(12_000);
        inMemoryNodeNetwork.station(3).start();
        inMemoryNodeNetwork.run(12_000);
        assertThat(inMemoryNodeNetwork.station(1).members()).containsExactly(1, 2);
        assertThat(inMemoryNodeNetwork.station(1).lines)
                .anySatisfy(
                        line -> assertThat(line)
                                .contains("node 3 (10.0.0.3 link 0)")
                                .contains(
                                        "packets that fail authentication: the sender has a different authkey, or has crypto disabled"));
    }

    @Test
    void cryptoIsSwitchedOnUnderTraffic() {
        form(3, conf(3, 1, ""));
        joinGroups();
        long before = memberships(inMemoryNodeNetwork.station(3));
        writeKeys(1);
        writeAll(conf(3, 1, "crypto_cipher: aes256\ncrypto_hash: sha256\n"));
        int sent = reloadUnderTraffic();
        assertDelivered(sent);
        assertThat(memberships(inMemoryNodeNetwork.station(3))).isEqualTo(before);
        inMemoryNodeNetwork.run(5_000);
        for (int id = 1; id <= 3; id++) {
            // Unencrypted packets start with knet's version and a type. An encrypted one starts with a random salt.
            assertThat(new String(inMemoryNodeNetwork.station(id).lastSent, StandardCharsets.ISO_8859_1))
                    .doesNotContain(new String(new byte[] {0, 0, 0, 0, 0, 0}, StandardCharsets.ISO_8859_1));
        }
    }

    private void joinGroups() {
        for (int id = 1; id <= 3; id++) {
            assertThat(inMemoryNodeNetwork
                            .station(id)
                            .node()
                            .cpgJoin(inMemoryNodeNetwork.nowNanos(), 7, 100, bytes("g")))
                    .isEqualTo(StatusCode.OK);
        }
        inMemoryNodeNetwork.run(1_000);
    }

    private int reloadUnderTraffic() {
        assertThat(inMemoryNodeNetwork.station(2).node().reload(inMemoryNodeNetwork.nowNanos(), 1))
                .isEqualTo(StatusCode.OK);
        int sent = 0;
        for (int round = 0; round < 100; round++) {
            for (int id = 1; id <= 3; id++) {
                byte[] message = bytes("m" + round);
                if (inMemoryNodeNetwork
                                .station(id)
                                .node()
                                .cpgSend(inMemoryNodeNetwork.nowNanos(), 7, message, 0, message.length)
                        == StatusCode.OK) {
                    sent++;
                }
            }
            inMemoryNodeNetwork.run(10);
        }
        inMemoryNodeNetwork.run(5_000);
        return sent;
    }

    private void assertDelivered(int sent) {
        assertThat(sent).isGreaterThan(200);
        List<String> expected = new ArrayList<>(inMemoryNodeNetwork.station(1).delivered);
        assertThat(expected).hasSize(sent);
        assertThat(inMemoryNodeNetwork.station(2).delivered).isEqualTo(expected);
        assertThat(inMemoryNodeNetwork.station(3).delivered).isEqualTo(expected);
    }

    @Test
    void aFailedReloadChangesNothingAndSaysWhy() {
        form(3, conf(3, 1, "token: 4000\n"));
        // This reload creates the status keys before the comparison.
        reload();
        for (String broken : List.of(
                "totem {\nversion: 2\n",
                conf(3, 1, "token: 1\ntoken_coefficient: 0\n"),
                conf(3, 1, "crypto_cipher: aes256\n"),
                conf(3, 1, "token: 4000\n").replace("10.0.0.3", "10.0.0.9"),
                conf(3, 1, "token: 4000\n").replace("nodeid: 3", "nodeid: 2"))) {
            Map<String, CmapValue> before = map(2);
            int mark = inMemoryNodeNetwork.station(2).lines.size();
            writeAll(broken);
            reload();
            Map<String, CmapValue> after = map(2);
            assertThat(after.remove("config.reload_status")).isEqualTo(CmapValue.i32(7));
            before.remove("config.reload_status");
            assertThat(after).isEqualTo(before);
            assertThat(inMemoryNodeNetwork
                            .station(2)
                            .lines
                            .subList(mark, inMemoryNodeNetwork.station(2).lines.size()))
                    .anySatisfy(line -> assertThat(line)
                            .startsWith("[CFG] ")
                            .containsAnyOf(
                                    "Unable to reload config file: parser error: /etc/corosync/corosync.conf:2: Missing closing brace",
                                    "Configuration is not valid: parse error in config: The token timeout parameter (1 ms)",
                                    "Crypto configuration is not valid: crypto_cipher requires crypto_hash",
                                    "Cannot configure new interface definitions: To reconfigure an interface",
                                    "Configuration is not valid: Nodeid 2 appears twice in corosync.conf"));
        }
        // The next valid file is accepted.
        writeAll(conf(3, 1, "token: 5000\n"));
        reload();
        assertThat(number(2, "runtime.config.totem.token")).isEqualTo(5650);
        assertRing(3);
    }

    /** Returns the map without the message counters. */
    private Map<String, CmapValue> map(int station) {
        Map<String, CmapValue> map =
                new TreeMap<>(inMemoryNodeNetwork.station(station).node().cmap().withPrefix(""));
        map.keySet().removeIf(key -> key.startsWith("runtime.services."));
        return map;
    }

    @Test
    void aNodeWhoseFileIsBrokenStaysAsItWasWhileTheOthersReload() {
        form(3, conf(3, 1, ""));
        writeAll(conf(3, 1, "token: 6000\n"));
        write(hosts.get(2), "totem {");
        reload();
        assertThat(number(1, "runtime.config.totem.token")).isEqualTo(6650);
        assertThat(number(3, "runtime.config.totem.token")).isEqualTo(3650);
        assertThat(number(3, "config.reload_status")).isEqualTo(7);
        assertRing(3);
    }

    @Test
    void aKeyChangedInTheMapTakesEffectWithAllThatIsDerived() {
        form(2, conf(2, 1, ""));
        Node node = inMemoryNodeNetwork.station(1).node();
        assertThat(node.setCmap(inMemoryNodeNetwork.nowNanos(), "totem.token", CmapValue.u32(8000)))
                .isEqualTo(StatusCode.OK);
        assertThat(node.setCmap(inMemoryNodeNetwork.nowNanos(), "totem.knet_mtu", CmapValue.u32(1200)))
                .isEqualTo(StatusCode.OK);
        assertThat(node.setCmap(inMemoryNodeNetwork.nowNanos(), "totem.knet_pmtud_interval", CmapValue.u32(60)))
                .isEqualTo(StatusCode.OK);
        assertThat(node.configuration().totem().get(TOKEN_MS)).isEqualTo(8000);
        assertThat(node.configuration().knet().links().getFirst().pingTimeoutMs())
                .isEqualTo(4000);
        assertThat(node.configuration().knet().pmtudIntervalS()).isEqualTo(60);
        assertThat(number(1, "runtime.config.totem.interface.0.knet_ping_timeout"))
                .isEqualTo(4000);
        assertThat(inMemoryNodeNetwork.station(1).lines).contains("[KNET] pmtud: MTU manually set to: 1200");

        // As in corosync, an invalid value is only logged.
        assertThat(node.setCmap(inMemoryNodeNetwork.nowNanos(), "totem.token", CmapValue.u32(5)))
                .isEqualTo(StatusCode.OK);
        assertThat(inMemoryNodeNetwork.station(1).lines)
                .contains("[TOTEM] parse error in config: The token timeout parameter (5 ms) may not be less than (30"
                        + " ms).");
        assertThat(node.deleteCmap(inMemoryNodeNetwork.nowNanos(), "totem.token"))
                .isEqualTo(StatusCode.OK);
        assertThat(node.configuration().totem().get(TOKEN_MS)).isEqualTo(3000);
        assertThat(node.cmap().getInteger("runtime.config.totem.token_retransmit", CmapType.U32, 0))
                .isEqualTo(714);
        assertThat(node.setCmap(inMemoryNodeNetwork.nowNanos(), "totem.transport", CmapValue.string("udpu")))
                .isEqualTo(StatusCode.ACCESS);
        inMemoryNodeNetwork.run(10_000);
        assertRing(2);
    }

    @Test
    void countersAreClearedByWritingToTheMap() {
        form(2, conf(2, 1, ""));
        Node node = inMemoryNodeNetwork.station(1).node();
        assertThat(rxTokens(node)).isGreaterThan(10);
        assertThat(node.setCmap(inMemoryNodeNetwork.nowNanos(), "stats.clear.totem", CmapValue.u32(1)))
                .isEqualTo(StatusCode.OK);
        assertThat(rxTokens(node)).isZero();
        assertThat(node.setCmap(inMemoryNodeNetwork.nowNanos(), "stats.clear.nothing", CmapValue.u32(1)))
                .isEqualTo(StatusCode.NOT_SUPPORTED);
    }

    private static long rxTokens(Node node) {
        return Objects.requireNonNull(node.stats("stats.srp.orf_token_rx").get("stats.srp.orf_token_rx"))
                .asLong();
    }

    @Test
    void aChangeOfVotesAloneIsTold() {
        form(2, conf(2, 1, ""));
        inMemoryNodeNetwork.stations.forEach(testNode -> testNode.events.clear());
        assertThat(inMemoryNodeNetwork.station(1).node().setVotes(inMemoryNodeNetwork.nowNanos(), 2, 2))
                .isEqualTo(StatusCode.OK);
        inMemoryNodeNetwork.run(500);
        for (int id = 1; id <= 2; id++) {
            assertThat(inMemoryNodeNetwork.station(id).events).contains(new NodeEvent.VotesCounted());
            assertThat(Objects.requireNonNull(inMemoryNodeNetwork
                                    .station(id)
                                    .node()
                                    .quorumStatus()
                                    .votes())
                            .totalVotes())
                    .isEqualTo(3);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
