package org.quorate.management.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.quorate.management.ha.HaStates;

class ClusterResourcesTest {
    private static final String MEMBERS = """
            {
            "nodename": "pve1",
            "version": 5,
            "cluster": { "name": "lab", "version": 3, "nodes": 3, "quorate": 1 },
            "nodelist": {
              "pve2": { "id": 2, "online": 1, "ip": "10.0.0.2"},
              "pve1": { "id": 1, "online": 1, "ip": "10.0.0.1"},
              "pve3": { "id": 3, "online": 0}
              }
            }
            """;
    private static final String GUESTS = """
            {
            "version": 4,
            "ids": {
            "4294967295": { "node": "pve2", "type": "lxc", "version": 4 },
            "99": { "node": "pve1", "type": "qemu", "version": 2 }}

            }
            """;
    private static final String LOAD = """
            pve-node-9.0/pve1:600::1795332920:0.5:4:0.125:0:8000:3000:0:0:90000:20000:1:2:5000:0:0:0:0:0:0
            pve2-node/pve1:1:c:1:1:1:1:1:1:1:1:1:1:1:1:1
            pve2-node/pve3:700:c:1795332920:0.5:8:0.25:0:16000:4000:0:0:90000:20000:1:2
            pve2.3-vm/99:60:web:running:0:1795332920:2:1.5e-05:2048:1024:32000:U:10:20:30:40
            pve-vm-9.0/500:60:deleted:running:0
            pve-storage-9.0/pve1/local:1795332920:90000:20000
            """;

    private static JsonNode list(String rrd, String type) throws IOException {
        return new ClusterResources(MEMBERS, GUESTS, rrd, new HaStates("", "")).list(type);
    }

    private static String text(JsonNode json) {
        return json.toString().replace("\"", "");
    }

    @Test
    void aMemberWithoutStatisticsIsUnknownWhereOthersHaveThem() throws IOException {
        assertThat(list(LOAD, "node"))
                .map(ClusterResourcesTest::text)
                .containsExactly(
                        "{id:node/pve1,type:node,node:pve1,level:,status:online,uptime:600,maxcpu:4,cpu:0.125,maxmem:8000,mem:3000,maxdisk:90000,disk:20000}",
                        "{id:node/pve2,type:node,node:pve2,level:,status:unknown}",
                        "{id:node/pve3,type:node,node:pve3,level:,status:offline}");
    }

    @Test
    void whereNobodyPublishesStatisticsMembershipDecides() throws IOException {
        assertThat(list("", "node").findValuesAsText("status")).containsExactly("online", "online", "offline");
        assertThat(list("", "node").findValues("cpu")).isEmpty();
    }

    @Test
    void guestsAreThoseOfTheListWithWhatIsKnownOfThem() throws IOException {
        JsonNode guests = list(LOAD, "vm");
        assertThat(guests)
                .map(ClusterResourcesTest::text)
                .containsExactly(
                        "{id:qemu/99,type:qemu,vmid:99,node:pve1,status:running,uptime:60,name:web,template:0,maxcpu:2,cpu:1.5E-5,maxmem:2048,mem:1024,maxdisk:32000,netin:10,netout:20,diskread:30,diskwrite:40}",
                        "{id:lxc/4294967295,type:lxc,vmid:4294967295,node:pve2,status:unknown}");
        assertThat(guests.get(0).get("vmid").isNumber()).isTrue();
        assertThat(guests.get(0).get("maxmem").isIntegralNumber()).isTrue();
    }

    @Test
    void theTypeSelects() throws IOException {
        assertThat(list(LOAD, "").findValuesAsText("type"))
                .containsExactly("qemu", "lxc", "node", "node", "node", "storage");
        assertThat(list(LOAD, "storage"))
                .map(ClusterResourcesTest::text)
                .containsExactly(
                        "{id:storage/pve1/local,type:storage,node:pve1,storage:local,status:available,maxdisk:90000,disk:20000}");
        assertThat(list(LOAD, "sdn")).isEmpty();
    }

    @Test
    void aNodeWithoutAClusterIsOnline() throws IOException {
        assertThat(new ClusterResources(
                                "{\"nodename\": \"solo\", \"version\": 0}",
                                "{\"version\": 0}",
                                "",
                                new HaStates("", ""))
                        .list(""))
                .map(ClusterResourcesTest::text)
                .containsExactly("{id:node/solo,type:node,node:solo,level:,status:online}");
    }

    @Test
    void brokenRecordsGiveNoFigures() throws IOException {
        JsonNode all =
                list("pve-node-9.0/pve1:NaN::1:1:many:1e999\npve-storage-9.0/x:1:2:3\npve-vm-9.0/99\n\nother\n", "");
        assertThat(all).hasSize(5).allMatch(entry -> entry.size() == 5);
    }
}
