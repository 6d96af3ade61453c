package org.quorate.cli.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.cli.ha.HaFixture.DB;
import static org.quorate.cli.ha.HaFixture.NOW;
import static org.quorate.cli.ha.HaFixture.WEB;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.ha.status.FenceWait;
import org.quorate.ha.status.FencingReport;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.QuorumRelaxation;
import org.quorate.ha.status.ShutdownOrder;
import org.quorate.ha.store.PveStore;

/** Tests the options, the fence devices, the shutdown, and what the status says about leases. */
class HaLeaseCommandsTest {
    private static final String DEVICES = "priv/ha-fence-devices.cfg";

    private final HaFixture cluster;

    HaLeaseCommandsTest(@TempDir Path mount) throws IOException {
        cluster = new HaFixture(mount);
        cluster.runWebAndDatabase();
    }

    private void lease(String node, long timestamp, boolean isDetached) throws IOException {
        cluster.write(PveStore.lrmStatusPath(node), """
                {"state": "active", "timestamp": %d, "quorate": {"guard": "leased_without_reset", "watchdog": 0, "boot": "b",
                "lease": {"obstacle": "none", "detached": %d}}}""".formatted(timestamp, isDetached ? 1 : 0));
    }

    @Test
    void theOptionsAreShownAndChanged() {
        assertThat(cluster.output("options"))
                .isEqualTo("failover-time 100\nlease-in-vms 0\nlease-port 5413\nguest-order 0\n");
        cluster.output("options --failover-time 30 --lease-in-vms yes --lease-port 5413");

        assertThat(cluster.output("options --json"))
                .contains("\"failover_time\":30,\"lease_in_vms\":true,\"lease_port\":5413");
        assertThat(cluster.refusal("options --failover-time 14")).contains("from 15 to 60");
    }

    @Test
    void thePortChangesOnlyWhileNoNodeHasALease() throws IOException {
        assertThat(cluster.refusal("options --failover-time off --lease-port 6000"))
                .contains("only while leases are off");
        cluster.output("options --failover-time off");
        lease("node2", NOW, false);
        assertThat(cluster.refusal("options --lease-port 6000")).contains("node 'node2' still has a lease");

        cluster.runWebAndDatabase();
        cluster.output("options --lease-port 6000");
        assertThat(cluster.output("options --json")).contains("\"failover_time\":null", "\"lease_port\":6000");
    }

    @Test
    void aDeviceIsListedWithoutItsSecrets() throws IOException {
        cluster.typedPassword = "sesame 1";
        cluster.output(
                "fence-device set node2 --agent fence_ipmilan --params 'ip=10.0.9.2 hexadecimal_kg=sesame2' --password -");
        cluster.output("fence-device set node2 --delay 5");

        assertThat(cluster.read(DEVICES)).contains("\tpassword sesame 1\n");
        assertThat(cluster.output("fence-device list"))
                .isEqualTo(
                        "node2\n\tagent fence_ipmilan\n\tdelay 5\n\tparams ip=10.0.9.2 hexadecimal_kg=*** password=***\n");
        assertThat(cluster.output("fence-device list --json"))
                .contains("\"ip\":\"10.0.9.2\"")
                .doesNotContain("sesame");
        cluster.output("fence-device remove node2");
        assertThat(cluster.output("fence-device list")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            fence-device set node9 --agent fence_ipmilan | no such cluster node
            fence-device set node2 --password sesame | needs --agent
            fence-device set node2 --agent fence_missing | install the package fence-agents
            fence-device set node2 --agent /bin/sh | is not the name of an agent
            fence-device set node2 --agent fence_ipmilan --params action=on | sets the action itself
            fence-device set node2 --agent fence_ipmilan --params 'password=open sesame' | expected NAME=VALUE
            fence-device set node2 --agent fence_ipmilan --password 'open\tsesame' | control characters
            fence-device remove node2 | has no fence device
            fence-test node2 | has no fence device
            """)
    void aRefusalQuotesNoSecret(String line, String reason) throws IOException {
        assertThat(cluster.refusal(line)).contains(reason).doesNotContain("sesame");
        assertThat(cluster.read(DEVICES)).isEmpty();
    }

    @Test
    void theTestFailsForASilentDeviceAndForThatOfAnotherMachine() throws IOException {
        cluster.output("fence-device set node3 --agent fence_ipmilan --password sesame");
        assertThat(cluster.output("fence-test node3")).endsWith("the power is on.\n");
        assertThat(cluster.askedDevices.getFirst().parameters()).isEqualTo(Map.of("password", "sesame"));

        cluster.power = Optional.of(false);
        assertThat(cluster.refusal("fence-test node3")).contains("controls another machine");
        cluster.setMembers(true, false);
        assertThat(cluster.output("fence-test node3 --json")).contains("\"power\":\"off\"");
        cluster.power = Optional.empty();
        assertThat(cluster.refusal("fence-test node3")).contains("does not answer: no route to host");
    }

    @Test
    void aShutdownConcernsThePresentBootOfEachPresentNode() throws IOException {
        cluster.setMembers(true, false);
        cluster.isTerminal = true;
        assertThat(cluster.refusal("shutdown")).endsWith("nothing was shut down\n");
        assertThat(cluster.output("shutdown --dry-run --json")).contains(WEB).doesNotContain(DB);
        assertThat(cluster.read(PveStore.SHUTDOWN)).isEmpty();
        assertThat(cluster.clusterLog).isEmpty();
        assertThat(cluster.shutdowns).isEmpty();

        assertThat(cluster.output("shutdown --yes"))
                .contains("power off: node1, node2.", "do not get the order: node3.");
        assertThat(ShutdownOrder.parse(cluster.read(PveStore.SHUTDOWN)))
                .isEqualTo(new ShutdownOrder(
                        NOW, 120, 0, new TreeMap<>(Map.of("node1", "boot-node1", "node2", "boot-node2"))));
        assertThat(cluster.clusterLog).hasSize(1);
    }

    @Test
    void aShutdownNeedsNeitherResourcesNorQuoratesManager() throws IOException {
        cluster.write("ha/quorate-resources.cfg", "");
        cluster.write(PveStore.lrmStatusPath("node2"), "{\"timestamp\": " + NOW + '}');
        lease("node3", NOW, true);

        assertThat(cluster.output("shutdown --deadline 90")).contains("power off: node1, node2, node3.");
        assertThat(cluster.shutdowns).containsExactly(" 60 90", "node2 60 90", "node3 60 90");
        assertThat(ShutdownOrder.parse(cluster.read(PveStore.SHUTDOWN)))
                .isEqualTo(new ShutdownOrder(NOW, 60, 90, new TreeMap<>(Map.of("node1", "boot-node1"))));
    }

    @Test
    void aShutdownNeedsNeitherQuorumNorTheFiles() throws IOException {
        cluster.setMembers(false, false);
        cluster.output("shutdown --timeout 30 --deadline 90");
        assertThat(cluster.read(PveStore.SHUTDOWN)).isEmpty();

        cluster.write(".members", "");
        assertThat(cluster.output("shutdown --timeout 100 --deadline 90")).contains("power off: only this one.");
        assertThat(cluster.shutdowns).containsExactly(" 30 90", "node2 30 90", " 60 90");
    }

    @Test
    void aNodeWithoutAnApiGetsTheShutdownOnlyIfItsManagerRuns() throws IOException {
        cluster.withoutApi = Set.of("node2", "node3");
        lease("node3", NOW - 31, false);

        HaFixture.Result result = cluster.run("shutdown");
        assertThat(result.status()).isZero();
        assertThat(result.out()).contains("power off: node1, node2.", "do not get the order: node3.");
        assertThat(result.err()).contains("cannot tell node 'node3'").doesNotContain("node2");
    }

    @Test
    void theOrderOfGuestsNeedsQuoratesManagerOnAllNodesAndLeavesNoKeyWhenItIsOff() throws IOException {
        cluster.write(PveStore.lrmStatusPath("node2"), "{\"timestamp\": 1}");
        assertThat(cluster.refusal("options --guest-order 300")).contains("does not know the option 'guest-order'");
        for (String node : List.of("node1", "node2", "node3")) {
            cluster.write(PveStore.lrmStatusPath(node), "{\"quorate\": {\"features\": 3}}");
        }
        cluster.output("options --guest-order 300");
        assertThat(cluster.output("options --json")).contains("\"guest_order\":300");

        cluster.output("options --guest-order 0");
        assertThat(cluster.read("ha/quorate.cfg")).doesNotContain("guest-order");
    }

    @Test
    void theStatusClaimsNoWatchdogUnderLeases() throws IOException {
        lease("node1", NOW, false);
        lease("node2", NOW - 40, true);
        cluster.changeStatus(status ->
                status.fencing = new FencingReport(QuorumRelaxation.NONE, new TreeMap<>(), new TreeSet<>(), true));

        assertThat(cluster.output("status"))
                .contains(
                        "fencing armed (CRM watchdog not needed)",
                        "lrm node1 (active, lease active, ",
                        "lrm node2 (old timestamp - dead?, lease unknown, ",
                        "lrm node3 (active, watchdog active, ",
                        "warning The HA manager of node2 is stopped")
                .doesNotContain("cannot open a watchdog");
        assertThat(cluster.output("status --json")).contains("\"watchdog\":null,\"lease\":\"active\"");
    }

    @Test
    void twoNodeIsNoWarningOnceEveryNodeHasADevice() throws IOException {
        cluster.changeStatus(status ->
                status.fencing = new FencingReport(QuorumRelaxation.TWO_NODE, new TreeMap<>(), new TreeSet<>()));
        List.of("node1", "node2")
                .forEach(node -> cluster.output("fence-device set " + node + " --agent fence_ipmilan"));
        assertThat(cluster.output("status")).contains("'ha-manager fence-device set' for node3.");

        cluster.output("fence-device set node3 --agent fence_ipmilan");
        assertThat(cluster.output("status")).doesNotContain("warning");
    }

    @Test
    void aConfirmationIsForecastForLeasedNodesWithoutAWatchdog() throws IOException {
        for (String node : List.of("node1", "node2", "node3")) {
            lease(node, NOW, false);
        }
        cluster.loseNode3(FenceWait.POWER_FAILED);

        assertThat(cluster.output("status")).contains("'ha-manager fence-test node3' shows the error");
        assertThat(cluster.output("confirm-off node3 --dry-run")).contains(DB + ": move from node3 to node2");
    }

    @Test
    void aShortTimeNamesItsCostAndCanBeUndone() throws IOException {
        cluster.output("fence-device set node2 --agent fence_ipmilan");
        for (String word : List.of("default", "100")) {
            HaFixture.Result result = cluster.run("options --failover-time 20");
            assertThat(result.out()).isEmpty();
            assertThat(result.err()).contains("about 6 s (default: 60 s)", "without a fence device: node1, node3.");
            assertThat(cluster.run("options --failover-time " + word)).isEqualTo(new HaFixture.Result("", "", 0));
            assertThat(cluster.read("ha/quorate.cfg")).doesNotContain("failover-time");
        }
    }

    private void configureRing(int nodes, String totem, String rest) throws IOException {
        StringBuilder text = new StringBuilder("totem {\nversion: 2\n" + totem + "}\nnodelist {\n");
        for (int id = 1; id <= nodes; id++) {
            text.append("node {\nname: node%d\nnodeid: %d\nring0_addr: 10.0.0.%d\n}\n".formatted(id, id, id));
        }
        cluster.write("corosync.conf", text + "}\n" + rest);
    }

    @Test
    void aRingThatOutgrowsTheFailoverTimeIsReportedWithItsCure() throws IOException {
        String warning =
                "A failover takes up to 33 s instead of 20 s, because the ring of 16 nodes needs 27 s to evict a node."
                        + " Set 'token: 6000', 'token_coefficient: 0' in the totem section of /etc/pve/corosync.conf, remove any consensus line";
        report("node1", NOW, "boot-node1", "");
        configureRing(3, "", "");
        assertThat(cluster.run("options --failover-time 20").err()).doesNotContain("A failover takes");

        configureRing(16, "", "");
        assertThat(cluster.output("status")).contains(warning);
        assertThat(cluster.run("options --failover-time 20").err()).contains(warning);

        configureRing(64, "token: 6000\ntoken_coefficient: 0\n", "");
        assertThat(cluster.output("status")).doesNotContain("A failover takes");
    }

    @Test
    void theTimeThatAQdeviceAlwaysAddsIsNotBlamedOnTheRing() throws IOException {
        String device = "quorum {\ndevice {\nmodel: net\n}\n}\n";
        configureRing(2, "", device);
        assertThat(cluster.run("options --failover-time 20").err()).doesNotContain("A failover takes");
        configureRing(16, "", device);
        assertThat(cluster.run("options --failover-time 20").err()).contains("47 s instead of 32 s", "'token: 5400'");
        configureRing(16, "", device.replace("net\n", "net\ntimeout: 30000\n"));
        assertThat(cluster.run("options --failover-time 20").err()).doesNotContain("A failover takes");
        configureRing(2, "", device.replace("net\n", "net\ntimeout: 1000\n"));
        assertThat(cluster.run("options --failover-time 20").err()).doesNotContain("A failover takes");
    }

    @Test
    void aDamagedTimeoutIsNamedAndDoesNotFailTheCommand() throws IOException {
        configureRing(3, "token: soon\n", "");
        HaFixture.Result result = cluster.run("options --failover-time 20");

        assertThat(result.err()).contains("cannot be checked: corosync.conf: totem.token is 'soon'");
        assertThat(result.status()).isZero();
    }

    private void report(String node, long timestamp, String boot, String lease) throws IOException {
        cluster.write(PveStore.lrmStatusPath(node), """
                {"state": "active", "timestamp": %d,
                 "quorate": {"guard": "leased", "watchdog": 1, "boot": "%s", "lease": {%s}}}""".formatted(timestamp, boot, lease));
    }

    @Test
    void theStatusNamesAClosedPortAndARebuild() throws IOException {
        report("node1", NOW, "boot-node1", "\"unreachable\": [\"node2\", \"node3\"]");
        cluster.setMembers(true, false);
        cluster.changeStatus(status -> {
            status.isRebuilding = true;
            status.fencing = new FencingReport(QuorumRelaxation.NONE, new TreeMap<>(), new TreeSet<>(List.of("node3")));
        });
        assertThat(cluster.output("status"))
                .contains(
                        "UDP port 5413 is closed",
                        "node1 gets no answer from node2. ",
                        "rebuilding its status",
                        "until node3 has reported");
    }

    @Test
    void aFormerNodeWithoutServicesIsNeitherShownNorConfirmed() throws IOException {
        cluster.changeStatus(status -> status.nodes.put("former", NodeState.GONE));
        for (String line : List.of("status", "status --verbose", "explain " + WEB)) {
            assertThat(cluster.run(line).toString()).doesNotContain("unable to read");
        }
        assertThat(cluster.refusal("confirm-off former")).contains("nothing waits for it");
    }

    @Test
    void theFormerNameOfAMemberIsConfirmedOnlyAfterItsReboot() throws IOException {
        cluster.changeEntry(DB, entry -> entry.node = "former");
        report("former", NOW - 100, "boot-node2", "\"id\": 2");
        assertThat(cluster.refusal("confirm-off former")).contains("former name of node 'node2'");
        cluster.write(PveStore.lrmStatusPath("node2"), "{}");
        assertThat(cluster.refusal("confirm-off former")).contains("former name of node 'node2'");
        report("former", NOW - 5, "", "");
        assertThat(cluster.refusal("confirm-off former")).contains("within the last 30 s");
        report("former", NOW - 100, "boot-node2", "\"id\": 2");
        report("node2", NOW, "next", "");
        assertThat(cluster.output("confirm-off former")).startsWith("Confirmed.");
    }

    @Test
    void aConfirmationRecordsTheBootsOfThePresentNodes() throws IOException {
        cluster.loseNode3(FenceWait.UNGUARDED);
        cluster.output("confirm-off node3");
        assertThat(cluster.read(PveStore.CONFIRMATIONS)).contains("boot-node1", "boot-node2");
    }

    @Test
    void theDefaultContainmentCanBeSetAndIsExplained() throws IOException {
        lease("node1", NOW, false);
        cluster.output("set " + WEB + " --on-isolation auto");
        assertThat(cluster.output("explain " + WEB)).contains("it is paused, and killed unless");
    }
}
