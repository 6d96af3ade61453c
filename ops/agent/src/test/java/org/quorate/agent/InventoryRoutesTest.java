package org.quorate.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The read-only requests that inventories and exporters make. */
class InventoryRoutesTest {
    private final FakeService service;

    InventoryRoutesTest(@TempDir Path root) throws Exception {
        service = new FakeService(root);
        service.put("/etc/pve/.rrd", "");
        service.put("/etc/pve/.vmlist", "{}");
        service.put("/etc/pve/.members", "{\"nodename\": \"n1\"}");
    }

    private String get(String path) throws IOException {
        return service.asRoot("GET " + path, "").data().toString().replace('"', '\'');
    }

    private void addGuests() throws IOException {
        service.put("/etc/pve/.vmlist", """
                {"ids": {"100": {"node": "n1", "type": "qemu"}, "101": {"node": "n1", "type": "lxc"}, "103": {"node": "n2", "type": "qemu"}}}""");
        service.put("/etc/pve/nodes/n1/qemu-server/100.conf", """
                #first%3A line
                name: 2026
                cores: 2
                cipassword: $5$hash
                parent: before

                [PENDING]
                cores: 4

                [before]
                cores: 1
                snaptime: 1700000000
                """);
        service.put("/etc/pve/nodes/n1/lxc/101.conf", "tags: web\n");
        service.put("/etc/pve/nodes/n2/qemu-server/103.conf", "");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/nodes/n1/qemu",
                "/nodes/localhost/lxc",
                "/nodes/n1/replication",
                "/nodes/n1/storage",
                "/nodes/n1/tasks",
                "/pools",
                "/storage",
                "/cluster/backup",
                "/cluster/backup-info/not-backed-up",
                "/cluster/replication",
                "/cluster/tasks",
                "/cluster/ha/resources"
            })
    void whatDoesNotExistIsAnEmptyList(String path) throws IOException {
        assertThat(get(path)).isEqualTo("[]");
    }

    @Test
    void guestsComeFromTheirFilesWithoutPasswordsOrPendingChanges() throws IOException {
        addGuests();
        assertThat(get("/nodes/n1/qemu?full=1"))
                .isEqualTo("[{'type':'qemu','vmid':100,'status':'stopped','name':'2026'}]");
        assertThat(get("/nodes/n1/lxc/101/status/current")).contains("'name':'CT101'", "'tags':'web'");
        assertThat(get("/nodes/n1/qemu/100/config"))
                .isEqualTo(
                        "{'cipassword':'**********','cores':2,'description':'first: line\\n','name':'2026','parent':'before'}");
        assertThat(get("/nodes/n1/qemu/100/snapshot"))
                .contains("{'snaptime':1700000000,'name':'before'}", "'name':'current'");
        assertThat(get("/cluster/nextid")).isEqualTo("'102'");
        service.put("/etc/pve/datacenter.cfg", "#Ask%3A Ann\n  next-id: lower=1000\n");
        assertThat(get("/cluster/options")).contains("'description':'Ask: Ann\\n'");
        assertThat(get("/cluster/nextid")).isEqualTo("'1000'");
        service.put("/etc/pve/datacenter.cfg", "next-id: upper=102,lower=101\n");
        assertThat(service.asRoot("GET /cluster/nextid", "").reason()).startsWith("no guest id from 101 to 101");
        assertThat(service.asRoot("GET /nodes/n1/qemu/103/config", "").reason())
                .isEqualTo("Configuration file 'nodes/n1/qemu-server/103.conf' does not exist");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "enforce=1,lower=500,unique=1|500-510|\"511\"",
                "enforce=1,lower=500|500-510|\"500\"",
                "unique=1|105 #note  102 104-104 107|\"106\"",
                "unique=1,upper=9999999999|200-300 100-9999999997 100|\"9999999998\"",
                "unique=1|1-999999999999999999|no guest id from 100 to 999999",
                "unique=1|510-500|has the line '510-500'",
                "unique=1|5x|has the line '5x'",
                "unique=maybe|''|unique: type check"
            })
    void theNextIdSkipsIdsThatWereUsed(String setting, String used, String answer) throws IOException {
        addGuests();
        service.put("/etc/pve/datacenter.cfg", "next-id: " + setting);
        service.put("/etc/pve/virtual-guest/used-guest-ids", used.replace(" ", "\r\n"));
        assertThat(service.asRoot("GET /cluster/nextid", "").responseText()).contains(answer);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"\uFEFFnext-id: lower=500\r\n", "\r\rnext-id: lower=500\r", "next-id: x\n\tnext-id:lower=500"})
    void theNextIdFollowsAFileFromAnyEditor(String file) throws IOException {
        service.put("/etc/pve/datacenter.cfg", file);
        assertThat(get("/cluster/nextid")).contains("'500'");
    }

    @Test
    void theFirstEntryOfTheStatusHasAValidClusterId() throws IOException {
        String id = "abcdefghij234567klmn";
        Path directory = Files.createDirectory(service.below(Path.of("/etc/pve/cluster-id")));
        assertThat(get("/cluster/status")).doesNotContain("cluster-id");
        Files.delete(directory);
        for (String invalid : List.of("", id + "\r\n", id + "\n\n", id + 'a', id.replace('2', '1'))) {
            service.put("/etc/pve/cluster-id", invalid);
            assertThat(get("/cluster/status")).doesNotContain("cluster-id");
        }
        service.put("/etc/pve/cluster-id", id);
        assertThat(get("/cluster/status")).contains("'type':'node'", "'cluster-id':'" + id + "'");
        service.put("/etc/pve/cluster-id", id + '\n');
        service.put("/etc/pve/.members", """
                {"nodename": "n1", "cluster": {"name": "lab", "quorate": 1}, "nodelist": {"n1": {"id": 1, "online": 1}}}""");
        assertThat(get("/cluster/status"))
                .contains("'id':'cluster','cluster-id':'" + id + "'")
                .containsOnlyOnce(id);
    }

    @Test
    void theJoinInformationHasTheNewestVersionOfProxmox() throws IOException {
        String node = " node {\n  name: n%1$d\n  nodeid: %1$d\n  ring0_addr: 192.0.2.%1$d\n }\n";
        service.put(
                "/etc/pve/corosync.conf",
                "nodelist {\n" + node.formatted(1) + node.formatted(2) + node.formatted(3) + "}\n");
        assertThat(get("/cluster/config/join")).doesNotContain("pve-version");
        service.proxmoxVersions.putAll(Map.of("n1", "9.2.31", "n2", "9.2.4"));
        assertThat(get("/cluster/config/join")).contains("'pve-version':'9.2.31'");
    }

    @Test
    void onProxmoxAGuestWithoutFiguresIsNotCalledStopped() throws IOException {
        addGuests();
        service.put("/usr/bin/pveproxy", "");
        assertThat(get("/nodes/n1/qemu")).contains("'status':'unknown'");
    }

    @Test
    void jobsPoolsAndStoragesComeFromTheirFiles() throws IOException {
        addGuests();
        service.put("/etc/pve/user.cfg", "pool:web:for%20sites:101::\n");
        service.put("/etc/pve/jobs.cfg", "vzdump: a\n\tpool web\n\nvzdump: b\n\tall 1\n\tnode n1\n\texclude 100\n");
        service.put("/etc/pve/replication.cfg", "local: 100-0\n\ttarget n2\n\nlocal: 103-0\n\ttarget n1\n");
        service.put(
                "/etc/pve/storage.cfg", "dir: local\n\tcontent iso,backup\n\ncifs: nas\n\tdisable\n\tpassword hush\n");
        service.put("/etc/pve/.rrd", "pve2-storage/n1/local:1700000000:1000:400\n");

        assertThat(get("/pools")).isEqualTo("[{'poolid':'web','comment':'for sites'}]");
        assertThat(get("/pools/web")).contains("'id':'lxc/101'").doesNotContain("qemu");
        assertThat(get("/cluster/backup-info/not-backed-up"))
                .isEqualTo("[{'vmid':100,'type':'qemu','name':'2026'},{'vmid':103,'type':'qemu','name':'VM 103'}]");
        assertThat(get("/nodes/n1/replication/100-0/status"))
                .isEqualTo("{'target':'n2','type':'local','id':'100-0','guest':100,'jobnum':0,'vmtype':'qemu'}");
        assertThat(get("/nodes/n1/replication")).doesNotContain("103");
        assertThat(get("/nodes/n1/storage?enabled=1"))
                .isEqualTo(
                        "[{'content':'iso,backup','type':'dir','storage':'local','enabled':1,'active':1,'total':1000,'used':400,'avail':600}]");
        assertThat(get("/storage")).contains("nas").doesNotContain("hush");
    }

    @Test
    void aNodeThatCannotAnswerIsNamed() throws IOException {
        service.put(
                "/etc/pve/corosync.conf",
                "nodelist {\n node {\n  name: n2\n  nodeid: 2\n  ring0_addr: 192.0.2.2\n }\n}\n");
        assertThat(service.asRoot("GET /nodes/n2/qemu", "").reason()).isEqualTo("node 'n2' is offline");
        assertThat(service.asRoot("GET /nodes/n3/qemu", "").reason()).isEqualTo("no such cluster node 'n3'");
    }
}
