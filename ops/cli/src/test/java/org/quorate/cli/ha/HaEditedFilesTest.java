package org.quorate.cli.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.cli.ha.HaFixture.DB;
import static org.quorate.cli.ha.HaFixture.WEB;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.ha.store.PveStore;

/** Tests the commands on files that people or a newer Proxmox VE have written. */
class HaEditedFilesTest {
    private static final String UNITS = "ha/quorate-resources.cfg";
    private static final String TYPO = "systemd: db.service\n\tstate ignored\non-isolation reset\n\n";

    private final HaFixture cluster;

    HaEditedFilesTest(@TempDir Path mount) throws IOException {
        cluster = new HaFixture(mount);
        cluster.runWebAndDatabase();
    }

    @Test
    void aChangeBesideATypoKeepsItAndAChangeOfItsSectionIsRefused() throws IOException {
        cluster.write(UNITS, "systemd: web.service\n\n" + TYPO);
        assertThat(cluster.run("set " + WEB + " --comment changed").status()).isZero();
        for (String command :
                new String[] {"set " + DB + " --comment x", "remove " + DB, "relocate " + DB + " node2"}) {
            assertThat(cluster.refusal(command)).contains("quorate-resources.cfg line 6 cannot be read");
        }
        assertThat(cluster.read(UNITS)).isEqualTo("systemd: web.service\n\tcomment changed\n\n" + TYPO);
    }

    @Test
    void aGuestWithDamagedOptionsCanBeStoppedAndIsNotRemovedByHalf() throws IOException {
        cluster.write("ha/manager_status", "{}");
        cluster.write("ha/last-good/term", "1\n");
        cluster.write("ha/last-good/quorate.cfg.copy", "guest: 310\n\ton-isolation reset\n");
        cluster.write("ha/quorate.cfg", "guest: 310\n\ton-isolation kil\n");
        cluster.write("ha/resources.cfg", "vm: 310\n");
        assertThat(cluster.run("set vm:310 --state stopped").status()).isZero();
        assertThat(cluster.refusal("remove vm:310")).contains("quorate.cfg line 2 cannot be read");
        assertThat(cluster.read("ha/resources.cfg")).isEqualTo("vm: 310\n\tstate stopped\n\n");
    }

    @Test
    void statusAndExplainReportTheDamage() throws IOException {
        cluster.write(UNITS, "systemd: web.service\n\n" + TYPO);
        cluster.write("datacenter.cfg", "ha: migrate\n");
        for (String command : new String[] {"status", "status --json"}) {
            assertThat(cluster.run(command).out()).contains("datacenter.cfg line 1", "is held in its present state");
        }
        assertThat(cluster.run("explain " + DB).out()).contains("is held in its present state");
    }

    @Test
    void theExemptionFromBalancingIsAcceptedAndKept() throws IOException {
        cluster.write("ha/resources.cfg", "vm: 310\n\tauto-rebalance 0\n\nvm: 320\n");
        cluster.output("set vm:320 --auto-rebalance no");
        assertThat(cluster.read("ha/resources.cfg"))
                .isEqualTo("vm: 310\n\tauto-rebalance 0\n\nvm: 320\n\tauto-rebalance 0\n\n");
        assertThat(cluster.output("config --json")).contains("\"auto_rebalance\":false");
    }

    @Test
    void aNegativeNodeRuleHasNoPrioritiesAndLeavesANode() {
        String add = "rules add node-affinity off --affinity negative --resources " + WEB + " --nodes ";
        assertThat(cluster.refusal(add + "node1:2")).contains("cannot have priorities");
        assertThat(cluster.refusal(add + "node1,node2,node3")).contains("cannot name all nodes");
        assertThat(cluster.output(add + "node1 --dry-run")).contains("move from node1 to node2");
        cluster.output(add + "node2");
        assertThat(cluster.output("explain " + WEB))
                .contains("The rule 'off' avoids node2.", "avoided by the rule 'off'");
        assertThat(cluster.output("rules config --json")).contains("negative");
    }

    @Test
    void newKeysAreRefusedWhileProxmoxsManagerWouldSkipThem() throws IOException {
        cluster.write(PveStore.lrmStatusPath("node2"), "{\"timestamp\": 1}");
        assertThat(cluster.refusal("set " + WEB + " --check-interval 5")).contains("does not know the property");
        assertThat(cluster.refusal("rules add node-affinity off --affinity negative --nodes node3 --resources " + WEB))
                .contains("'node2' is that of Proxmox VE");
    }

    @Test
    void whatANewerProxmoxHasWrittenSurvivesEveryCommandAndIsShown() throws IOException {
        Map<String, String> unknown = Map.of(
                "ha/resources.cfg",
                        "vm: 100\n\tboot-weight 3\n\nvm: 101\n\tstate hibernated\n\npod: 7\n\treplicas 2\n\n",
                "ha/rules.cfg",
                        "node-affinity: home\n\tnodes node1\n\tresources vm:100\n\tweight 3\n\nzone: east\n\tracks 1,2\n\n",
                "ha/fence.cfg", "device pdu fence_apc ip=192.0.2.9\n");
        for (Map.Entry<String, String> file : unknown.entrySet()) {
            cluster.write(file.getKey(), file.getValue());
        }
        cluster.output("add vm:102");
        cluster.output("set vm:100 --comment x");
        cluster.output("set vm:100 --delete comment");
        cluster.output("rules set node-affinity home --resources vm:100,vm:102");
        cluster.output("rules add node-affinity other --nodes node3 --resources " + DB);
        cluster.output("rules remove other");
        cluster.output("remove vm:102");
        for (Map.Entry<String, String> file : unknown.entrySet()) {
            assertThat(cluster.read(file.getKey())).isEqualTo(file.getValue());
        }
        assertThat(cluster.output("status")).contains("boot-weight", "hibernated", "'pod'", "'weight'", "'zone'");
        assertThat(cluster.output("explain vm:100")).contains("The rule 'home' prefers node1.");

        String groups = "group: old\n\tnodes node1\n\tweight 3\n\n";
        cluster.write("ha/groups.cfg", groups + "group: other\n\tnodes node2\n");
        cluster.output("groupremove other");
        assertThat(cluster.read("ha/groups.cfg")).isEqualTo(groups);
        assertThat(cluster.output("status")).contains("groups.cfg line 3");
    }

    @Test
    void aStateOfANewerMasterIsShownAsItIs() throws IOException {
        cluster.write(
                PveStore.MANAGER_STATUS,
                cluster.read(PveStore.MANAGER_STATUS).replace("\"started\"", "\"hibernating\""));
        assertThat(cluster.output("status")).contains(WEB + " (node1, hibernating)");
        assertThat(cluster.output("status --json")).contains("\"crm_state\":\"hibernating\"");
    }
}
