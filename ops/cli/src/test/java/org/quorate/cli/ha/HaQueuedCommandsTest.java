package org.quorate.cli.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.cli.ha.HaFixture.NOW;
import static org.quorate.cli.ha.HaFixture.WEB;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.ha.status.Disarm;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.NotUnderstood;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;
import org.quorate.ha.store.PveStore;
import org.quorate.management.ha.HaOperations;
import org.quorate.management.ha.HaRequest;

/** Tests that a command is queued only if the master will act on it. The expected lines are those of pve-ha-manager 5.2.8. */
class HaQueuedCommandsTest {
    private static final List<String> NODES = List.of("node1", "node2", "node3");
    private static final String WITH_OPTION = "migrate vm:100 node2 --with-conntrack-state 1";
    private static final String PLAIN = "migrate vm:100 node2\n";
    private static final String JSON =
            "{\"node\":\"node2\",\"options\":{\"with-conntrack-state\":\"1\"},\"sid\":\"vm:100\",\"task\":\"migrate\"}\n";

    private final HaFixture cluster;

    HaQueuedCommandsTest(@TempDir Path mount) throws IOException {
        cluster = new HaFixture(mount);
        cluster.runWebAndDatabase();
        cluster.write("ha/resources.cfg", "vm: 100\n\nvm: 101\n\tfailback 0\n\nct: 200\n");
        cluster.changeStatus(status -> List.of("vm:100", "vm:101", "ct:200").forEach(sid -> {
            ServiceEntry entry = new ServiceEntry(ServiceState.STARTED, "node1", "uid-" + sid);
            entry.running = true;
            status.services.put(sid, entry);
        }));
        for (String node : NODES) {
            runManager(node, "active", 4);
        }
    }

    /** The level 0 stands for the manager of Proxmox VE. */
    private void runManager(String node, String mode, int featureLevel) throws IOException {
        String own = ", \"quorate\": {\"guard\": \"armed\", \"watchdog\": 1, \"features\": " + featureLevel + "}";
        cluster.write(
                PveStore.lrmStatusPath(node),
                "{\"state\": \"active\", \"mode\": \"%s\", \"timestamp\": %d%s}"
                        .formatted(mode, NOW, featureLevel == 0 ? "" : own));
    }

    private String takeQueue() throws IOException {
        String queue = cluster.read(PveStore.COMMANDS);
        cluster.write(PveStore.COMMANDS, "");
        return queue;
    }

    private JsonNode request(HaRequest request, Map<String, String> parameters) throws IOException {
        return new HaOperations(cluster.host(), _ -> {}).run(request, parameters);
    }

    @Test
    void onlyAMigrationWithAnOptionIsQueuedAsJson() throws IOException {
        assertThat(cluster.output(WITH_OPTION + " --dry-run")).contains("vm:100: move from node1 to node2");
        assertThat(cluster.run(WITH_OPTION)).isEqualTo(new HaFixture.Result("", "", 0));
        cluster.output("crm-command migrate 200 node2 --skip-config-check");
        cluster.output("migrate vm:100 node2 --with-conntrack-state 0");
        assertThat(takeQueue())
                .isEqualTo(JSON
                        + "{\"node\":\"node2\",\"options\":{\"skip-config-check\":\"1\"},\"sid\":\"ct:200\",\"task\":\"migrate\"}\n"
                        + PLAIN);
    }

    @Test
    void anOptionThatTheMoveDoesNotHaveIsRefused() throws IOException {
        assertThat(cluster.refusal("migrate ct:200 node2 --with-conntrack-state 1"))
                .isEqualTo("the migration of 'ct:200' does not have the option 'with-conntrack-state'\n");
        assertThat(cluster.refusal("migrate " + WEB + " node2 --skip-config-check 1"))
                .contains("does not have the option");
        assertThat(cluster.refusal("relocate vm:100 node2 --skip-config-check 1"))
                .contains("Unknown option");
        assertThat(takeQueue()).isEmpty();
    }

    @Test
    void thePlainFormIsQueuedWhileAnOlderQuorateCanBecomeMaster() throws IOException {
        runManager("node3", "active", 3);
        assertThat(cluster.run(WITH_OPTION).err()).contains("goes without with-conntrack-state", "node 'node3'");
        assertThat(takeQueue()).isEqualTo(PLAIN);

        cluster.setMembers(true, false);
        cluster.output(WITH_OPTION);
        assertThat(takeQueue()).isEqualTo(JSON);
    }

    @Test
    void aManagerOfProxmoxGetsOptionsFromTheVersionThatReadsThem() throws IOException {
        runManager("node1", "active", 0);
        for (String version : List.of("", "8.4.1", "9.2.30", "9.2.31", "9.3.1")) {
            cluster.proxmoxVersions.put("node1", version);
            cluster.output(WITH_OPTION);
        }
        assertThat(takeQueue()).isEqualTo(PLAIN.repeat(3) + JSON.repeat(2));
    }

    @Test
    void aMoveThatAStrictRuleForbidsIsRefusedAndNotQueued() throws IOException {
        cluster.write(
                "ha/rules.cfg",
                "node-affinity: off\n\tnodes node2\n\tresources vm:101\n\taffinity negative\n\tstrict 1\n");
        String refusal = """
                cannot migrate resource 'vm:101' to node 'node2':

                - resource 'vm:101' not allowed on target node 'node2'
                """;
        assertThat(cluster.refusal("migrate vm:101 node2")).isEqualTo(refusal);
        assertThat(cluster.refusal("migrate vm:101 node2 --dry-run")).isEqualTo(refusal);
        assertThat(request(HaRequest.RELOCATE, Map.of("sid", "vm:101", "node", "node2"))
                        .path("blocking-resources"))
                .hasToString("[{\"sid\":\"vm:101\",\"cause\":\"node-affinity\"}]");
        assertThat(takeQueue()).isEmpty();
        cluster.output("migrate vm:101 node3");
    }

    @Test
    void aMoveThatFailbackWouldUndoIsRefused() throws IOException {
        cluster.write("ha/rules.cfg", "node-affinity: home\n\tnodes node3:2,node2:1\n\tresources vm:100,vm:101\n");
        assertThat(cluster.refusal("migrate vm:100 node2")).contains("not allowed on target node");
        cluster.output("migrate vm:101 node2");
        cluster.output("migrate vm:100 node1");

        cluster.write(PveStore.OBJECTIONS, "vm:100 node3\n");
        cluster.output("migrate vm:100 node2");
        cluster.write(PveStore.OBJECTIONS, "");
        runManager("node3", "restart", 4);
        cluster.output("migrate vm:100 node2");
    }

    @Test
    void aGroupWithoutFailbackAllowsItsOtherNodes() throws IOException {
        cluster.write("ha/resources.cfg", "vm: 100\n\tgroup home\n");
        cluster.write("ha/groups.cfg", "group: home\n\tnodes node1\n");
        assertThat(cluster.refusal("migrate vm:100 node2")).contains("not allowed on target node");
        cluster.write("ha/groups.cfg", "group: home\n\tnodes node1\n\tnofailback 1\n");
        cluster.output("migrate vm:100 node2");
    }

    @Test
    void aMaintenanceThatTheMasterWouldIgnoreIsRefusedButItsEndIsNot() throws IOException {
        String enable = "crm-command node-maintenance enable ";
        cluster.changeStatus(status -> {
            status.nodes.putAll(Map.of("node1", NodeState.MAINTENANCE, "node2", NodeState.UNKNOWN));
            status.nodes.remove("node3");
        });
        assertThat(cluster.refusal(enable + "node2")).contains("node is not online");
        assertThat(cluster.refusal(enable + "node3")).contains("no HA master has seen the node");
        cluster.output(enable + "node1");

        cluster.changeStatus(status -> status.disarm = new Disarm("freeze", true));
        assertThat(cluster.refusal(enable + "node1")).contains("HA stack is disarmed");
        cluster.output("crm-command node-maintenance disable node2");
        cluster.output("crm-command arm-ha");
        cluster.output(enable + "node1");
        assertThat(takeQueue().lines())
                .containsExactly(
                        "enable-node-maintenance node1",
                        "disable-node-maintenance node2",
                        "arm-ha",
                        "enable-node-maintenance node1");
    }

    @Test
    void theEntryOfAnLrmShowsARequestedAndAQueuedMaintenance() throws IOException {
        cluster.changeStatus(status -> status.maintenanceRequests.putAll(Map.of("node1", true, "node3", false)));
        cluster.output("crm-command node-maintenance enable node2");
        cluster.write(PveStore.lrmStatusPath("node2"), "damaged");
        JsonNode entries = request(HaRequest.STATUS, Map.of());
        assertThat(entries.findValuesAsText("maintenance-requested")).containsExactly("1", "0", "0");
        assertThat(entries.findValuesAsText("maintenance-request-queued")).containsExactly("0", "1", "0");
    }

    @Test
    void theMastersLineHasTheImbalanceOfALoadScheduler() throws IOException {
        cluster.changeStatus(status -> status.imbalance = 0.6614);
        assertThat(cluster.output("status")).doesNotContain("imbalance");
        cluster.write("datacenter.cfg", "crs: ha=dynamic\n");
        assertThat(cluster.output("status")).contains("2026) - dynamic load CRS (load imbalance: 66.1%)\n");
    }

    @Test
    void theStatusShowsForADayWhatTheMasterDidNotUnderstand() throws IOException {
        cluster.changeStatus(status -> status.notUnderstood = List.of(
                new NotUnderstood(NOW - 90_000, "the command 'old'", "it was not carried out"),
                new NotUnderstood(NOW - 4, "the command 'evacuate node1'", "it was not carried out")));
        for (String command : List.of("status", "status --json")) {
            assertThat(cluster.output(command))
                    .contains(
                            "On Sat Dec 26 06:04:00 2026, the HA master did not understand the command 'evacuate node1';"
                                    + " it was not carried out.")
                    .doesNotContain("'old'");
        }
    }
}
