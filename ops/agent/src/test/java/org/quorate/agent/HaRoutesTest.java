package org.quorate.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the HA routes. The operations behind them are tested through ha-manager. */
class HaRoutesTest {
    private final FakeService service;

    HaRoutesTest(@TempDir Path root) throws Exception {
        service = new FakeService(root);
        service.put("/etc/pve/.rrd", "");
        service.put("/etc/pve/.vmlist", """
                {"ids": {"100": {"node": "n1", "type": "qemu"}, "101": {"node": "n1", "type": "lxc"}, "102": {"node": "n1", "type": "lxc"}}}""");
        service.put("/etc/pve/.members", """
                {"nodename": "n1", "cluster": {"quorate": 1}, "nodelist": {"n1": {"online": 1}, "n2": {"online": 0}}}""");
        service.put("/etc/pve/ha/resources.cfg", "vm: 100\n\nct: 101\n\tstate disabled\n");
        service.put("/etc/pve/ha/manager_status", """
                {"node_status": {"n1": "online", "n2": "fence"}, "service_status": {"vm:100": {"state": "migrate", "node": "n1"}}}""");
    }

    private String call(String request, String body) throws IOException {
        FakeExchange exchange = service.asRoot(request, body);
        assertThat(exchange.status()).as(exchange.responseText()).isEqualTo(200);
        return exchange.data().toString().replace('"', '\'');
    }

    @Test
    void aResourceIsCreatedUpdatedAndDeleted() throws IOException {
        String path = "/cluster/ha/resources/systemd:web.service";
        assertThat(call("POST /cluster/ha/resources", "sid=systemd:web.service&comment=100%25"))
                .isEqualTo("null");
        String digest = service.asRoot("GET " + path, "").data().path("digest").asText();
        call("PUT " + path, "max_restart=3&digest=" + digest);
        assertThat(service.asRoot("PUT " + path, "max_restart=4&digest=" + digest)
                        .reason())
                .contains("detected modified configuration");
        assertThat(call("GET /cluster/ha/resources?type=systemd", ""))
                .contains("'comment':'100%'", "'max_restart':3")
                .doesNotContain("vm:");
        call("DELETE " + path, "");
        assertThat(service.asRoot("GET " + path, "").reason()).isEqualTo("no such resource 'systemd:web.service'");
    }

    @Test
    void anInvalidRuleIsABadRequestWithItsReasons() throws IOException {
        FakeExchange refused = service.asRoot(
                "POST /cluster/ha/rules", "rule=alone&type=resource-affinity&affinity=positive&resources=vm:100");
        assertThat(refused.status()).isEqualTo(400);
        assertThat(refused.reason()).isEqualTo("Rule 'alone' is invalid.");
        assertThat(refused.responseText()).contains("\"errors\":{\"resources\":\"rule is ineffective");
        call("POST /cluster/ha/rules", "rule=home&type=node-affinity&nodes=n1&resources=vm:100");
        assertThat(call("GET /cluster/ha/rules/home", "")).contains("'nodes':'n1'", "'order':1");
    }

    @Test
    void commandsAreQueuedForTheMaster() throws IOException {
        assertThat(call("POST /cluster/ha/resources/100/migrate", "node=n2"))
                .isEqualTo("{'sid':'vm:100','requested-node':'n2'}");
        call("POST /quorate/ha/nodes/n1/maintenance", "");
        call("DELETE /quorate/ha/nodes/n1/maintenance", "");
        call("POST /cluster/ha/status/disarm-ha", "resource-mode=ignore");
        assertThat(service.text("/etc/pve/ha/crm_commands"))
                .isEqualTo(
                        "migrate vm:100 n2\nenable-node-maintenance n1\ndisable-node-maintenance n1\ndisarm-ha ignore\n");
        assertThat(service.asRoot("POST /quorate/ha/nodes/n1/confirm-off", "").reason())
                .contains("is a member");
    }

    @Test
    void aMigrationTakesProxmoxsOptions() throws IOException {
        for (String node : List.of("n1", "n2")) {
            service.put(
                    "/etc/pve/nodes/" + node + "/lrm_status", "{\"quorate\": {\"guard\": \"armed\", \"features\": 4}}");
        }
        call("POST /cluster/ha/resources/100/migrate", "node=n2&with-conntrack-state=1&skip-config-check=0");
        assertThat(service.text("/etc/pve/ha/crm_commands"))
                .isEqualTo("{'node':'n2','options':{'with-conntrack-state':'1'},'sid':'vm:100','task':'migrate'}\n"
                        .replace('\'', '"'));
    }

    @Test
    void theStatusHasProxmoxsMembers() throws IOException {
        assertThat(call("GET /cluster/ha/status/current", ""))
                .contains(
                        "{'id':'quorum','type':'quorum','node':'n1','status':'OK','quorate':1}",
                        "'armed-state':'standby'")
                .contains(
                        "'sid':'vm:100','state':'migrate','crm_state':'migrate','request_state':'started','max_restart':1");
        assertThat(call("GET /cluster/ha/groups", "")).isEqualTo("[]");
    }

    @Test
    void nodesAndManagedGuestsHaveAnHaState() throws IOException {
        assertThat(service.asRoot("GET /cluster/resources", "")
                        .data()
                        .valueStream()
                        .map(each -> each.path("hastate").asText("-")))
                .containsExactly("migrate", "disabled", "-", "online", "fence");
        service.put("/etc/pve/ha/manager_status", "{");
        assertThat(call("GET /cluster/resources?type=node", ""))
                .contains("node/n1")
                .doesNotContain("hastate");
    }
}
