package org.quorate.diagnosis.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaFacts;
import org.quorate.diagnosis.fact.HaGuardFacts;
import org.quorate.diagnosis.fact.HaLeaseFacts;
import org.quorate.diagnosis.fact.HaRuleFacts;
import org.quorate.diagnosis.fact.HaServiceDetails;
import org.quorate.ha.config.ServiceOptions;
import org.quorate.ha.history.HaHistoryEntry;
import org.quorate.ha.status.FailureReport;
import org.quorate.ha.status.FenceWait;
import org.quorate.ha.status.FencingReport;
import org.quorate.ha.status.GuardReport;
import org.quorate.ha.status.GuardState;
import org.quorate.ha.status.LeaseObstacle;
import org.quorate.ha.status.LeaseReport;
import org.quorate.ha.status.LrmMode;
import org.quorate.ha.status.LrmState;
import org.quorate.ha.status.LrmStatus;
import org.quorate.ha.status.LrmStatusJson;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ManagerStatusJson;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.NotUnderstood;
import org.quorate.ha.status.QuorumRelaxation;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;
import org.quorate.ha.status.StrayReport;
import org.quorate.host.OcfParameterHistory;

class HaFilesProbeTest {
    @TempDir
    Path mount;

    private final ManagerStatus manager = new ManagerStatus();

    @BeforeEach
    void fillMount() throws IOException {
        for (String directory : List.of("ha", "nodes/a", "nodes/b")) {
            Files.createDirectories(mount.resolve(directory));
        }
        Files.createSymbolicLink(mount.resolve("local"), Path.of("nodes/a"));
        write(".members", "{\"nodelist\":{\"a\":{\"online\":1},\"b\":{\"online\":0}}}");
        manager.masterNode = "a";
        manager.timestamp = 1000L;
        manager.nodes.putAll(Map.of("a", NodeState.ONLINE, "b", NodeState.FENCE));
    }

    private void write(String path, String content) throws IOException {
        Files.writeString(mount.resolve(path), content);
    }

    private Optional<HaClusterState> read() throws IOException {
        return reading().map(HaFilesProbe.Reading::state);
    }

    private Optional<HaFilesProbe.Reading> reading() throws IOException {
        NodePaths paths = new NodePaths(
                mount, mount, mount.resolve("config.db"), new NodePaths.LocalClusterNode("a", mount, mount, Map::of));
        ProbeDeadline deadline = ProbeDeadline.of(Duration.ofMinutes(1));
        PmxcfsProbe.Reading tree = PmxcfsProbe.inspect(paths, deadline);
        return tree.hasHaServices() ? HaFilesProbe.read(paths, tree, deadline) : Optional.empty();
    }

    @Test
    void nodesWithOnlyAgentsThatTakeSuspendedForOffAreListed() {
        String devices = """
                node: a
                \tagent fence_vmware_rest

                node: b
                \tagent fence_virsh

                node: c
                \tagent fence_ipmilan
                """;
        assertThat(new HaFileSummary(Map.of("priv/ha-fence-devices.cfg", devices), List.of()).unprovableOff())
                .containsExactly("a");
    }

    @Test
    void whatTheMasterDidNotUnderstandBecomesAFact() throws IOException {
        write("ha/resources.cfg", "vm: 100\n\tboot-weight 3\n");
        manager.fencing = new FencingReport(QuorumRelaxation.NONE, new TreeMap<>(), new TreeSet<>());
        manager.notUnderstood = List.of(new NotUnderstood(990, "the command 'x'", "it was not carried out"));
        write("ha/manager_status", ManagerStatusJson.format(manager));
        HaClusterState state = read().orElseThrow();
        assertThat(state.notUnderstood())
                .containsExactly(new HaClusterState.Ignored(990_000, "the command 'x'; it was not carried out"));
        assertThat(state.problems()).singleElement().asString().contains("boot-weight");
    }

    @Test
    void withoutAServiceThereIsNoState() throws IOException {
        assertThat(read()).isEmpty();
        write("ha/resources.cfg", "# nothing\n");
        write("datacenter.cfg", "max_workers: many\n");
        assertThat(read()).isEmpty();
    }

    @Test
    void theFilesAreSummarized() throws IOException {
        write("ha/quorate-resources.cfg", "systemd: web.service\n\nsystemd: x.service\n\tstate ignored");
        Files.setLastModifiedTime(mount.resolve("ha/quorate-resources.cfg"), FileTime.fromMillis(77_000));
        manager.services.put("systemd:web.service", new ServiceEntry(ServiceState.FENCE, "b", "uid"));
        manager.fencing = new FencingReport(
                QuorumRelaxation.TWO_NODE, new TreeMap<>(Map.of("b", FenceWait.NO_TAKEOVER)), new TreeSet<>());
        write("ha/manager_status", ManagerStatusJson.format(manager));
        write("nodes/a/lrm_status", "{\"state\":\"active\",\"mode\":\"active\",\"timestamp\":999,\"results\":{}}");

        HaServiceDetails defaults = new HaServiceDetails(
                List.of(),
                "",
                "",
                ServiceOptions.defaults("systemd:x.service").readySeconds(),
                1,
                List.of(),
                List.of(),
                false,
                List.of(),
                "",
                "");
        assertThat(read())
                .contains(new HaClusterState(
                        77_000,
                        "a",
                        1_000_000,
                        true,
                        "",
                        "two_node is set",
                        List.of(
                                new HaClusterState.Node("a", "online", "active", 999_000, false, true, false, 0, 0, ""),
                                new HaClusterState.Node(
                                        "b",
                                        "fence",
                                        "",
                                        0,
                                        false,
                                        false,
                                        false,
                                        1,
                                        1,
                                        FenceWait.NO_TAKEOVER.reason())),
                        Map.of("fence", 1, "ignored", 1),
                        1,
                        List.of(
                                new HaClusterState.Service(
                                        "systemd:web.service", "b", "fence", "started", false, "", defaults),
                                new HaClusterState.Service(
                                        "systemd:x.service", "", "ignored", "ignored", false, "", defaults)),
                        List.of()));
    }

    @Test
    void leasesAreSummarizedWithoutThePasswords() throws IOException {
        write("ha/quorate-resources.cfg", "ip: 10.0.0.9\n");
        write("ha/quorate.cfg", "cluster: options\n\tfailover-time 30\n\tlease-in-vms 1\n");
        Files.createDirectory(mount.resolve("priv"));
        write("priv/ha-fence-devices.cfg", "node: b\n\tagent fence_ipmilan\n\tpassword hunter2\n");
        manager.fencing = new FencingReport(
                QuorumRelaxation.NONE, new TreeMap<>(Map.of("b", FenceWait.POWER_FAILED)), new TreeSet<>(), true);
        manager.services.put("vm:1", new ServiceEntry(ServiceState.STARTED, "b", "uid"));
        manager.services.put("vm:2", new ServiceEntry(ServiceState.STARTED, "a", "uid"));
        write("ha/manager_status", ManagerStatusJson.format(manager));
        LeaseReport lease = new LeaseReport(
                "1=1,2=1",
                0,
                0,
                true,
                LeaseObstacle.NONE,
                new TreeSet<>(List.of("a")),
                new TreeMap<>(Map.of("vm:1", "nfs")),
                true,
                true,
                2);
        GuardReport guard = new GuardReport(
                GuardState.LEASED_WITHOUT_RESET,
                false,
                new TreeSet<>(),
                new TreeMap<>(),
                new StrayReport(1, new TreeSet<>(List.of("vm:1", "vm:2", "vm:3"))),
                "",
                lease);
        write(
                "nodes/b/lrm_status",
                LrmStatusJson.format(new LrmStatus(LrmState.ACTIVE, LrmMode.ACTIVE, 999, new TreeMap<>(), guard)));

        HaClusterState state = read().orElseThrow();
        assertThat(state.problems()).isEmpty();
        assertThat(state.systemdServices()).isEqualTo(1);
        assertThat(state.leases()).isEqualTo(new HaLeaseFacts(30, 5413, true, true, false));
        HaClusterState.Node node = state.node("b").orElseThrow();
        assertThat(node.guard())
                .isEqualTo(new HaGuardFacts(true, "none", true, true, true, true, List.of("a"), Map.of("vm:1", "nfs")));
        assertThat(node.secondCopies()).containsExactly("vm:2");
        assertThat(node.armed()).isFalse();
        assertThat(node.fenceDeviceFails()).isTrue();
        assertThat(FactsJson.MAPPER.writeValueAsString(state)).doesNotContain("hunter2");
    }

    @Test
    void aDamagedSectionIsSummarizedWithItsLastGoodMeaning() throws IOException {
        Files.createDirectories(mount.resolve("ha/last-good"));
        Files.createDirectory(mount.resolve("priv"));
        write("ha/last-good/term", "1\n");
        write("ha/last-good/resources.cfg.copy", "vm: 100\n\tstate ignored\n");
        write("ha/resources.cfg", "vm 100\n");
        write("datacenter.cfg", "ha: migrate\n");
        write("priv/ha-fence-devices.cfg", "node: b\n\tagent fence_ipmilan\npassword hunter2\n");

        assertThat(String.join("\n", read().orElseThrow().problems()))
                .contains("'vm:100' keeps its last good", "datacenter.cfg line 1", "ha-fence-devices.cfg line 3")
                .doesNotContain("hunter2");
    }

    @Test
    void damagedFilesAndDroppedRulesAreProblems() throws IOException {
        write("ha/resources.cfg", "vm: 100\n\nvm: 101\n\tstate sideways\n\nvm: 102\n");
        write("ha/rules.cfg", "resource-affinity: apart\n\taffinity negative\n\tresources vm:100,vm:101,vm:102\n");
        write("ha/manager_status", "{\0");
        write("nodes/b/lrm_status", "[");

        assertThat(read().orElseThrow().problems())
                .satisfiesExactly(
                        problem -> assertThat(problem).contains("resources.cfg", "sideways"),
                        problem -> assertThat(problem).contains("'vm:101' has no last good configuration"),
                        problem -> assertThat(problem).startsWith("ha/manager_status cannot be read"),
                        problem -> assertThat(problem).startsWith("nodes/b/lrm_status cannot be read"),
                        problem -> assertThat(problem).startsWith("the rule 'apart' is dropped"));
    }

    @Test
    void ofManyServicesThoseInTroubleAreListed() throws IOException {
        StringBuilder resources = new StringBuilder();
        for (int id = 1000; id < 6000; id++) {
            resources.append("vm: ").append(id).append("\n\n");
            manager.services.put(
                    "vm:" + id, new ServiceEntry(id == 5999 ? ServiceState.ERROR : ServiceState.STARTED, "a", "uid"));
        }
        write("ha/resources.cfg", resources.toString());
        write("ha/manager_status", ManagerStatusJson.format(manager));

        HaClusterState state = read().orElseThrow();
        assertThat(state.serviceCount()).isEqualTo(5000);
        assertThat(state.services()).hasSize(HaClusterState.MAX_SERVICES);
        assertThat(state.services().getFirst().id()).isEqualTo("vm:5999");
    }

    @Test
    void theLastResetOutlastsTheEventsAfterIt() throws IOException {
        StringBuilder later = new StringBuilder();
        for (int at = 10; at < 1000; at++) {
            later.append(new HaHistoryEntry(at, "b", "lrm", "service-started", "info", "started").line());
        }
        write("manager-events", later.toString());
        write("watchdog-events.1", new HaHistoryEntry(5, "b", "boot", HaHistoryEntry.RESET, "error", "why").line());

        assertThat(HaHistoryProbe.read(mount))
                .hasSize(HaHistoryProbe.MAX_EVENTS + 1)
                .startsWith(new HaFacts.Event(5, HaFacts.Event.RESET, "error", "why"));
        assertThat(HaHistoryProbe.read(mount.resolve("none"))).isEmpty();
    }

    @Test
    void privateParametersAreReadAndKeptOutOfTheAgentsLogLines() throws IOException {
        Files.createDirectories(mount.resolve("priv/ha-secrets"));
        write("priv/ha-secrets/7", "word=hunter2\n");
        write("ha/quorate-resources.cfg", "ocf: db\n\tagent test:Db\n\tparams private:7\n\tcheck exec:login sesame\n");
        HaFilesProbe.Reading reading = reading().orElseThrow();

        assertThat(FactsJson.MAPPER.writeValueAsString(reading.state()))
                .contains("test:Db")
                .doesNotContain("hunter2", "line 3");
        OcfParameterHistory history = new OcfParameterHistory(mount.resolve("run"));
        history.add("db", List.of("huntre2"));
        history.add("db", List.of("Hunter3"));
        assertThat(reading.withoutSecrets("ocf:db", List.of("refused: huntre2 Hunter3 hunter2"), history))
                .containsExactly("refused: (hidden) (hidden) (hidden)");
        assertThat(reading.withoutSecrets("ocf:db", List.of("refused: sesame"), history))
                .containsExactly("refused: (hidden)");
    }

    @Test
    void rulesAndFailuresAreListedWithoutSecrets() throws IOException {
        write("ha/quorate-resources.cfg", "systemd: db.service\n\tcheck exec:login hunter2\n");
        write(
                "ha/rules.cfg",
                "node-affinity: home\n\tnodes a:2\n\tresources systemd:db.service\n\tstrict 1\n\tcomment pwd=hunter2\n");
        var failures =
                new TreeMap<>(Map.of("systemd:db.service", new FailureReport(2, "bad password=hunter2", true, false)));
        var guard = new GuardReport(GuardState.ARMED, true, new TreeSet<>(), new TreeMap<>());
        write(
                "nodes/b/lrm_status",
                LrmStatusJson.format(
                        new LrmStatus(LrmState.ACTIVE, LrmMode.ACTIVE, 9, new TreeMap<>(), guard, failures, 1)));
        HaClusterState state = read().orElseThrow();
        assertThat(state.rules())
                .containsExactly(new HaRuleFacts(
                        "home",
                        "node-affinity",
                        List.of("systemd:db.service"),
                        Map.of("a", 2),
                        true,
                        true,
                        false,
                        "pwd=(hidden)",
                        List.of()));
        assertThat(state.services().getFirst().failures())
                .containsExactly(new HaServiceDetails.Failure("b", 2, "bad password=(hidden)", true, false));
        assertThat(FactsJson.MAPPER.writeValueAsString(state)).doesNotContain("hunter2");
    }

    @Test
    void eventsNameTheirServiceOnALineThatEarlierReleasesSkip() throws IOException {
        String stored = new HaHistoryEntry(7, "b", "crm", "service-started", "info", "new", "vm:1", "a").line();
        assertThat(stored).isEqualTo("about 7 service=vm:1 node=a\n1 7 b crm service-started info new\n");
        write("manager-events", stored + "about 8 service=vm:2 node=cut\n1 9 b crm service-started info old\n");
        assertThat(HaHistoryProbe.read(mount))
                .containsExactly(
                        new HaFacts.Event(7, "service-started", "info", "new", "vm:1", "a"),
                        new HaFacts.Event(9, "service-started", "info", "old"));
    }

    @Test
    void aFailedMoveAndAStaleLockAreFactsOfTheirGuest() throws IOException {
        String cause =
                "cannot migrate local bind mount point 'mp0' (task UPID:a:0000A1B2:00C3D4E5:6B3A1F00:vzmigrate:201:root@pam:)";
        write("ha/resources.cfg", "ct: 201\n");
        write("ha/manager_status", """
                {"timestamp": 4000, "node_status": {"a": "online"}, "service_status": {"ct:201": {"state": "started", "node": "a",
                 "failed_move": {"target": "b", "time": 1000, "count": 2, "cause": "%s"}}}}""".formatted(cause));
        write("nodes/a/lrm_status", "{\"quorate\": {\"guests\": {\"ct:201\": {\"stale_lock\": \"backup\"}}}}");
        HaClusterState.Service service = read().orElseThrow().services().getFirst();
        assertThat(service.failures())
                .containsExactly(
                        new HaServiceDetails.Failure("a", 2, "its move to b has failed: " + cause, false, false));
        assertThat(service.details()).extracting(HaServiceDetails::staleLock).isEqualTo("backup");

        write("nodes/a/lrm_status", "{\"quorate\": {\"guests\": {\"ct:201\": {\"check\": \"it hangs\"}}}}");
        assertThat(read().orElseThrow().services().getFirst().failures())
                .containsExactly(new HaServiceDetails.Failure("a", 1, "it hangs", false, false));
    }
}
