package org.quorate.cli.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.cli.ha.HaFixture.DB;
import static org.quorate.cli.ha.HaFixture.WEB;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.ha.StatusVersion;
import org.quorate.ha.config.PropertyValues;
import org.quorate.ha.status.Disarm;
import org.quorate.ha.status.FenceWait;
import org.quorate.ha.status.FencingReport;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.OffConfirmationsJson;
import org.quorate.ha.status.QuorumRelaxation;
import org.quorate.ha.status.ServiceState;
import org.quorate.ha.store.PveStore;
import org.quorate.management.linux.LinuxManagedHost;

/** Tests what ha-manager has beyond the recorded calls: units, refusals, warnings, confirm-off, dry runs and help. */
final class HaCommandLineTest {
    private static final HaFixture.Result SILENT = new HaFixture.Result("", "", 0);

    private final Path mount;
    private final HaFixture cluster;

    HaCommandLineTest(@TempDir Path mount) throws IOException {
        this.mount = mount;
        cluster = new HaFixture(mount);
    }

    private String refusal(String line) {
        HaFixture.Result result = cluster.run(line);
        assertThat(result.status()).as(line).isEqualTo(255);
        return result.err();
    }

    @Test
    void unitsHaveTheirOwnFileAndMayBeInRules() throws IOException {
        assertThat(cluster.run("add " + WEB + " --max_restart 2")).isEqualTo(SILENT);
        assertThat(cluster.run("add vm:100")).isEqualTo(SILENT);
        assertThat(cluster.run("rules add resource-affinity apart --affinity negative --resources vm:100," + WEB))
                .isEqualTo(SILENT);
        assertThat(cluster.read("ha/quorate-resources.cfg")).isEqualTo("systemd: web.service\n\tmax_restart 2\n\n");
        assertThat(cluster.read("ha/resources.cfg")).isEqualTo("vm: 100\n\n");
        assertThat(cluster.run("config --type systemd").out()).isEqualTo(WEB + "\n\tmax_restart 2\n\n");
        assertThat(cluster.run("status").out()).contains("service " + WEB + " (---, queued)");

        assertThat(cluster.run("remove " + WEB)).isEqualTo(SILENT);
        assertThat(cluster.read("ha/quorate-resources.cfg")).isEmpty();
        assertThat(cluster.read("ha/rules.cfg")).contains("\tresources vm:100\n");
    }

    @Test
    void onlyATerminalGetsTheHintAboutTheSuffix() {
        assertThat(refusal("add systemd:nginx")).isEqualTo("unknown section type 'systemd'\n");
        cluster.isTerminal = true;
        assertThat(refusal("add systemd:nginx"))
                .endsWith("hint: a unit needs its full name, such as systemd:nginx.service\n");
    }

    @Test
    void onlyTheFirstResourceNeedsAWatchdog() throws IOException {
        cluster.watchdogProblem = Optional.of("load softdog");
        assertThat(refusal("add " + WEB)).endsWith("no usable watchdog: load softdog\n");
        assertThat(mount.resolve("ha")).doesNotExist();
        cluster.write("ha/resources.cfg", "vm: 100\n");
        assertThat(cluster.run("add " + WEB)).isEqualTo(SILENT);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "add systemd:quorate-ocf@db.service | Quorate starts and stops it itself",
                "add systemd:corosync.service | the HA manager needs it",
                "add systemd:a.socket | only services",
                "add systemd:../a.service | is not the name of a unit",
                "add systemd:a,b.service | valid ha resource id",
                "add vm:100 --comment 'a~\tstate disabled' | property contains a line feed",
                "add vm:100 --max_restart 2000000000 | type check",
                "relocate systemd:web.service 'node2~arm-ha' | valid node name",
                "set systemd:web.service --state stopped --delete state | cannot set and delete",
                "rules add node-affinity home --resources systemd:web.service --nodes node1:x | valid ha node",
                "rules add node-affinity home --resources systemd:web.service --nodes , | no nodes were specified",
                "config --type qemu | enumeration",
                "explain vm:100 | is not HA managed",
                "status --dry-run | Unknown option: dry-run",
                "crm-command node-maintenance | incomplete command 'ha-manager crm-command node-maintenance'",
                "rules lsit | unknown command 'ha-manager rules lsit'",
                "confirm-off node2 | is a member of the cluster",
                "confirm-off node9 | no such cluster node 'node9'"
            })
    void badInputIsRefusedAndChangesNothing(String line, String error) throws IOException {
        cluster.runWebAndDatabase();
        Map<Path, String> before = contents();
        assertThat(refusal(line.replace('~', '\n'))).contains(error);
        assertThat(contents()).isEqualTo(before);
    }

    private Map<Path, String> contents() throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        for (Path path : LinuxManagedHost.INSTANCE.files().walk(mount)) {
            contents.put(path, Files.isDirectory(path) ? "" : Files.readString(path));
        }
        return contents;
    }

    @Test
    void aChangeNeedsQuorumAndTheLock() throws IOException {
        cluster.runWebAndDatabase();
        Files.createDirectory(mount.resolve("priv/lock/domain-ha"));
        assertThat(refusal("crm-command arm-ha")).isEqualTo("cfs-lock 'domain-ha' error: got lock request timeout\n");
        assertThat(mount.resolve("priv/lock/domain-ha")).exists();
        cluster.setMembers(false, false);
        assertThat(refusal("add vm:100")).isEqualTo("cluster not ready - no quorum?\n");
        assertThat(refusal("set " + WEB + " --state stopped")).endsWith("error: no quorum!\n");
        assertThat(refusal("confirm-off node3")).contains("pvecm expected");
        assertThat(cluster.run("status").out()).startsWith("quorum No quorum on node 'node1'!\n");
    }

    @Test
    void theStatusWarnsOnlyUnderQuoratesMaster() throws IOException {
        cluster.runWebAndDatabase();
        assertThat(cluster.run("status").out()).doesNotContain("warning");
        cluster.loseNode3(FenceWait.UNGUARDED);
        assertThat(cluster.run("status").out())
                .contains("warning The services of node3 wait for proof", "'ha-manager confirm-off node3'");
        cluster.changeStatus(status ->
                status.fencing = new FencingReport(QuorumRelaxation.TWO_NODE, new TreeMap<>(), new TreeSet<>()));
        assertThat(cluster.run("status").out())
                .contains("warning There is no takeover by watchdog, because two_node is set");
        cluster.changeStatus(status -> status.fencing = null);
        assertThat(cluster.run("status").out()).doesNotContain("warning");
    }

    @Test
    void aDamagedStatusOfOneNodeDoesNotHideTheOthers() throws IOException {
        cluster.runWebAndDatabase();
        cluster.write("nodes/node2/lrm_status", "{");
        HaFixture.Result status = cluster.run("status");
        assertThat(status.out()).contains("lrm node2 (unable to read lrm status)", "lrm node3 (active");
        assertThat(status.err()).contains("nodes/node2/lrm_status", "not valid JSON");
    }

    @Test
    void confirmOffWarnsAndIsLoggedWithoutATerminal() throws IOException {
        cluster.runWebAndDatabase();
        cluster.loseNode3(FenceWait.UNGUARDED);
        HaFixture.Result result = cluster.run("confirm-off node3");
        assertThat(result.status()).isZero();
        assertThat(result.err()).contains("can destroy their data", DB);
        assertThat(OffConfirmationsJson.parse(cluster.read(PveStore.CONFIRMATIONS)))
                .containsOnlyKeys("node3");
        assertThat(cluster.clusterLog).containsExactly("HA: node 'node3' was confirmed to be powered off");
    }

    @Test
    void confirmOffRefusesWhatWouldOutlastTheNodesReturnOrIsWrong() throws IOException {
        cluster.setMembers(true, false);
        assertThat(refusal("confirm-off node3")).contains("has no HA resource");
        cluster.runWebAndDatabase();
        cluster.ring = List.of(1, 2, 3);
        assertThat(refusal("confirm-off node3")).contains("is in corosync's ring");
        assertThat(cluster.read(PveStore.CONFIRMATIONS)).isEmpty();
    }

    @Test
    void aChangeFailsIfTheFileSystemStopsWhileItWaitsForTheLock() throws IOException {
        Path lock = Files.createDirectory(mount.resolve("priv/lock/domain-ha"));
        cluster.duringPause = () -> assertThat(List.of(lock, mount.resolve("local")))
                .allMatch(file -> file.toFile().delete());
        assertThat(refusal("crm-command disarm-ha freeze")).contains("not mounted");
        assertThat(lock).doesNotExist();
        assertThat(cluster.read(PveStore.COMMANDS)).isEmpty();
    }

    @Test
    void aRemovalThatCannotPurgeTheRulesChangesNothing() throws IOException {
        cluster.runWebAndDatabase();
        String rule = "node-affinity: home\n\tnodes node1\n\tresources " + WEB + "\n";
        cluster.changeStatus(status -> status.version = new StatusVersion(1, 0));
        cluster.write("ha/last-good/term", "1\n");
        cluster.write("ha/last-good/rules.cfg.copy", rule);
        cluster.write("ha/rules.cfg", rule + "strict 1\n");
        assertThat(refusal("remove " + WEB)).contains("delete resource failed");
        assertThat(cluster.read("ha/quorate-resources.cfg")).contains("web.service");
    }

    @Test
    void theLongestCommentSurvivesItsEncoding() throws IOException {
        cluster.runWebAndDatabase();
        String comment = "\u8a9e".repeat(PropertyValues.MAX_COMMENT_LENGTH);
        assertThat(cluster.run(
                        "rules add node-affinity home --nodes node1 --resources " + WEB + " --comment " + comment))
                .isEqualTo(SILENT);
        assertThat(cluster.run("rules set node-affinity home --nodes node2")).isEqualTo(SILENT);
        assertThat(cluster.read("ha/rules.cfg")).contains("%E8%AA%9E".repeat(PropertyValues.MAX_COMMENT_LENGTH));
    }

    @Test
    void theCodeOfARefusalSelectsItsHint() throws IOException {
        cluster.runWebAndDatabase();
        cluster.run("add systemd:a.service");
        cluster.run("add systemd:b.service");
        cluster.changeEntry(WEB, entry -> entry.state = ServiceState.ERROR);
        cluster.isTerminal = true;

        assertThat(refusal("set " + WEB + " --state started")).contains("hint: run 'ha-manager set");
        assertThat(refusal(
                        "rules add resource-affinity apart --affinity negative --resources systemd:a.service,systemd:b.service,"
                                + DB + ',' + WEB))
                .contains("hint: only the nodes");
    }

    @Test
    void aMoveIsNotBlockedByAPartnerThatLeaves() throws IOException {
        cluster.runWebAndDatabase();
        cluster.run("rules add resource-affinity apart --affinity negative --resources " + DB + ',' + WEB);
        assertThat(refusal("relocate " + WEB + " node3")).contains("negative affinity");
        cluster.changeEntry(DB, entry -> {
            entry.state = ServiceState.RELOCATE;
            entry.target = "node2";
        });
        assertThat(cluster.run("relocate " + WEB + " node3")).isEqualTo(SILENT);
    }

    @Test
    void aMoveToANodeInMaintenanceIsQueuedWithAWarning() throws IOException {
        cluster.runWebAndDatabase();
        cluster.changeStatus(status -> status.nodes.put("node2", NodeState.MAINTENANCE));
        String move = "relocate " + WEB + " node2";
        HaFixture.Result result = cluster.run(move);
        assertThat(result.status()).isZero();
        assertThat(result.err()).contains("'node2' has the state 'maintenance'", "the master refuses");
        assertThat(cluster.read("ha/crm_commands")).contains(move);

        cluster.changeStatus(status -> status.nodes.clear());
        assertThat(cluster.run(move)).isEqualTo(SILENT);
    }

    @Test
    void aDryRunPassesOverASilentLrm() throws IOException {
        cluster.runWebAndDatabase();
        cluster.write(
                "nodes/node2/lrm_status", cluster.read("nodes/node2/lrm_status").replace("" + HaFixture.NOW, "1"));
        assertThat(cluster.run("relocate " + WEB + " node2 --dry-run").out()).contains("No service would");
    }

    @Test
    void aDryRunOfConfirmOffRecoversUnmanagedServicesUnlessHaIsDisarmed() throws IOException {
        cluster.runWebAndDatabase();
        cluster.setMembers(true, false);
        cluster.write("nodes/node3/lrm_status", "{\"state\": \"active\", \"mode\": \"restart\", \"timestamp\": 1}");
        cluster.changeEntry(DB, entry -> entry.state = ServiceState.FREEZE);
        assertThat(cluster.run("confirm-off node3 --dry-run").out()).contains(DB + ": move from node3 to node2");

        cluster.changeStatus(status -> status.disarm = new Disarm("freeze", true));
        assertThat(cluster.run("confirm-off node3 --dry-run").out()).contains("No service would");
    }

    @Test
    void aDryRunOfConfirmOffInAMinorityWaitsForTheOtherNodes() throws IOException {
        cluster.runWebAndDatabase();
        cluster.loseNode3(FenceWait.NO_MAJORITY);
        cluster.write(".members", cluster.read(".members").replace("2, \"online\": 1", "2, \"online\": 0"));
        assertThat(cluster.run("confirm-off node3 --dry-run").out()).contains("No service would");
    }

    @Test
    void confirmOffAsksOnATerminal() throws IOException {
        cluster.runWebAndDatabase();
        cluster.setMembers(true, false);
        cluster.isTerminal = true;
        assertThat(refusal("confirm-off node3")).endsWith("nothing was confirmed\n");
        assertThat(cluster.read(PveStore.CONFIRMATIONS)).isEmpty();
        assertThat(cluster.run("confirm-off --yes node3").status()).isZero();
        cluster.answersYes = true;
        assertThat(cluster.run("confirm-off node3").status()).isZero();
        assertThat(cluster.clusterLog).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "relocate systemd:web.service node2 | systemd:web.service: move from node1 to node2",
                "relocate systemd:web.service node9 | No service would start, stop or move",
                "crm-command node-maintenance enable node1 | systemd:web.service: move from node1 to node2",
                "crm-command stop systemd:web.service --dry-run 0 | systemd:web.service: stop on node1",
                "set systemd:db.service --state stopped | systemd:db.service: stop on node3",
                "add vm:103 | vm:103: start on node2",
                "add systemd:new.service | systemd:new.service: start on node2",
                "remove systemd:db.service | systemd:db.service: stop managing it",
                "rules add node-affinity home --resources systemd:db.service --nodes node1 | systemd:db.service: move from node3 to node1"
            })
    void aDryRunForecastsAndWritesNothing(String line, String forecast) throws IOException {
        cluster.runWebAndDatabase();
        Map<Path, String> before = contents();
        HaFixture.Result result = cluster.run(line + " --dry-run");
        assertThat(result.out())
                .as(result.err())
                .startsWith("Dry run: nothing was changed.")
                .contains(forecast);
        assertThat(contents()).isEqualTo(before);
    }

    @Test
    void aDryRunOfConfirmOffShowsTheRecoveryAndIsNotLogged() throws IOException {
        cluster.runWebAndDatabase();
        cluster.loseNode3(FenceWait.UNGUARDED);
        cluster.write("nodes/node3/lrm_status", "{\"state\": \"active\", \"mode\": \"active\", \"timestamp\": 1}");
        assertThat(cluster.run("confirm-off node3 --dry-run").out()).contains(DB + ": move from node3 to node2");
        assertThat(cluster.read(PveStore.CONFIRMATIONS)).isEmpty();
        assertThat(cluster.clusterLog).isEmpty();
    }

    @Test
    void theHelpHasEveryCommandAndOption() {
        assertThat(cluster.run("help").out())
                .contains("ha-manager explain <sid>", "ha-manager confirm-off <node>", "--dry-run");
        for (HaSubcommand verb : HaSubcommand.values()) {
            assertThat(cluster.run("help " + verb.words()).out())
                    .isEqualTo(cluster.run(verb.words() + " --help").out())
                    .contains(verb.options().stream()
                            .map(option -> "  --" + option + '\n')
                            .toList());
        }
    }

    @Test
    void yamlAndBorderlessTablesKeepTheirStructure() throws IOException {
        cluster.runWebAndDatabase();
        cluster.write(
                "ha/rules.cfg", "resource-affinity: alone\n\taffinity positive\n\tresources vm:100\n\tcomment no\n");
        assertThat(cluster.run("rules list --output-format yaml").out())
                .contains("  comment: 'no'\n", "  errors:\n    resources:\n    - rule is ineffective");
        assertThat(cluster.run("rules config --noborder --noheader").out())
                .isEqualTo("1 ignored (conflicts) alone resource-affinity vm:100 no\n");
    }
}
