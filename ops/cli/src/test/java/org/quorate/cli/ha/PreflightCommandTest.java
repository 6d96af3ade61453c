package org.quorate.cli.ha;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.probe.FactsJson;
import org.quorate.management.ParameterSchema;

class PreflightCommandTest {
    private final HaFixture cluster;

    PreflightCommandTest(@TempDir Path mount) throws IOException {
        cluster = new HaFixture(mount);
    }

    /** Returns the answers of two nodes with a QDevice, of which the second reports these problems. */
    private static ClusterFacts facts(String problems, boolean isPending) throws IOException {
        return facts(problems, isPending, "");
    }

    private static ClusterFacts facts(String problems, boolean isPending, String guard) throws IOException {
        String json = """
                {"taken_ms": 36000000, "tree": {"state": "WRITABLE"},
                 "ring": {"settings": {}, "quorate": true, "members": [1, 2], "votes": {"total": 3, "quorum": 2, "of_members": {"1": 1, "2": 1}}},
                 "ha": {"state": {"master": "b", "master_ms": 36000000,
                   "nodes": [{"name": "a", "lrm_ms": 36000000, "mode": "active", "armed": true}, {"name": "b", "lrm_ms": 36000000, "mode": "active"}],
                   "services": [{"id": "vm:100", "node": "a", "state": "started", "requested": "started", "running": true}]}},
                 "preflight": {"superseded": %s,
                   "placements": [{"service": "vm:100", "from": "a", "to": "b"}], "services": [{"id": "vm:100"%s}]}}
                """.replace("\"mode\"", guard + "\"mode\"");
        NodeFacts first = FactsJson.MAPPER.readValue(json.formatted(false, ""), NodeFacts.class);
        NodeFacts second = FactsJson.MAPPER.readValue(json.formatted(isPending, problems), NodeFacts.class);
        return new ClusterFacts(
                new RespondingNode(1, "a", first),
                List.of(new NodeQueryResult(1, "a", first, "", "", 0), new NodeQueryResult(2, "b", second, "", "", 0)),
                null);
    }

    private HaFixture.Result run(String line, String problems) throws IOException {
        ClusterFacts facts = facts(problems, false);
        cluster.facts = () -> facts;
        return cluster.run(line);
    }

    private HaFixture.Result runWithFactsOfBothNodes(ObjectNode tree) throws IOException {
        NodeFacts each = FactsJson.MAPPER.treeToValue(tree, NodeFacts.class);
        cluster.facts = () -> new ClusterFacts(
                new RespondingNode(1, "a", each),
                List.of(new NodeQueryResult(1, "a", each, "", "", 0), new NodeQueryResult(2, "b", each, "", "", 0)),
                null);
        return cluster.run("preflight");
    }

    @Test
    void itWaitsForAnInspectionAndShowsEachLoss() throws IOException {
        cluster.facts = List.of(facts("", true), facts("", false)).iterator()::next;
        HaFixture.Result result = cluster.run("preflight");
        assertThat(result.err()).contains("for b to inspect the services");
        assertThat(result.out()).isEqualTo("""
                If a is lost: ready
                  vm:100 goes to b in about 130 s: ready
                  Its lock must expire first. It has no lease.
                If b is lost: ready
                  It runs no service, and the others keep quorum.

                The services would survive the loss of any one node.
                """);
        assertThat(result.status()).isZero();
    }

    @Test
    void itSaysHowMuchDataAFailoverWouldLose() throws IOException {
        String replicas = """
                , "needs_replicas": true, "replicas": [{"volume": "tank:vm-100-disk-0", "snapshot_ms": 35580000},
                  {"volume": "tank:vm-100-disk-1", "snapshot_ms": %d, "risk": "%s"}]""";
        HaFixture.Result fresh = run("preflight", replicas.formatted(35_700_000, ""));
        assertThat(fresh.out()).contains("""
                  vm:100 goes to b in about 130 s, and loses the last 7 min of its data: ready
                    on b, the replica of tank:vm-100-disk-0 is 7 min old
                    on b, the replica of tank:vm-100-disk-1 is 5 min old
                """);
        assertThat(fresh.status()).isZero();

        HaFixture.Result overdue = run("preflight", replicas.formatted(25_200_000, "is overdue"));
        assertThat(overdue.out()).contains("""
                  vm:100 goes to b, and loses the last 3 h of its data: at risk
                    ! on b, the replica of tank:vm-100-disk-1 is 3 h old, and is overdue
                """);
        assertThat(overdue.status()).isEqualTo(2);

        assertThat(run("preflight", replicas.formatted(0, "is missing")).out())
                .contains("vm:100 goes to b: at risk", "! on b, the replica of tank:vm-100-disk-1 is missing");
        assertThat(run("preflight --json", replicas.formatted(0, "is missing")).out())
                .contains(
                        "\"kind\":\"replica\"",
                        "{\"node\":\"b\",\"volume\":\"tank:vm-100-disk-0\",\"status\":\"ready\",\"age_seconds\":420}",
                        "\"status\":\"at_risk\",\"age_seconds\":null}");
    }

    @Test
    void aSlowRingLengthensTheTimeAndGetsItsCure() throws IOException {
        ObjectNode tree =
                FactsJson.MAPPER.valueToTree(facts("", false, "\"guard\": {\"leased\": true, \"obstacle\": \"none\"}, ")
                        .own()
                        .facts());
        tree.withObject("/ha/state").putObject("leases").put("failover_seconds", 20);
        tree.withObject("/ring")
                .set(
                        "settings",
                        FactsJson.MAPPER.valueToTree(
                                new CorosyncSettings(Map.of("totem.token", "12100", "totem.consensus", "14520"))));
        HaFixture.Result result = runWithFactsOfBothNodes(tree);

        assertThat(result.out()).contains("goes to b in about 33 s").doesNotContain("lock");
        assertThat(result.err()).contains("33 s instead of 20 s", "'token: 6000'");
    }

    @Test
    void itNamesTheLocksThatLengthenTheTime() throws IOException {
        ObjectNode tree = FactsJson.MAPPER.valueToTree(
                facts("", false, "\"guard\": {\"obstacle\": \"mixed\"}, ").own().facts());
        tree.withObject("/ha/state").put("master", "a");

        assertThat(runWithFactsOfBothNodes(tree).out())
                .containsSubsequence(
                        "goes to b in about",
                        "It has no lease, because not every node has announced Quorate's guard.",
                        "must wait for the manager lock",
                        "If b is lost");
    }

    @Test
    void theExitStatusIsTheAnswerForTheChosenNodes() throws IOException {
        String broken = ", \"problems\": [\"no bridge\"]";
        assertThat(run("preflight a", broken).out())
                .contains("! on b, no bridge")
                .doesNotContain("If b");
        assertThat(run("preflight --json", broken).status()).isEqualTo(2);
        assertThat(run("preflight --json b", broken).status()).isZero();
        assertThat(run("preflight", ", \"untested\": [\"it hangs\"]").status()).isEqualTo(1);
        assertThat(cluster.refusal("preflight c")).contains("no such node 'c'; the cluster has a and b");
        assertThat(cluster.refusal("preflight a b")).contains("too many arguments");
        assertThat(cluster.refusal("preflight --timeout 1")).contains("timeout");
    }

    @Test
    void theFenceDevicesOfTheOtherNodesAreTestedNow() throws IOException {
        ClusterFacts facts = facts("", false, "\"guard\": {\"fence_device\": true}, ");
        List<String> lines = new ArrayList<>();
        PreflightCommand.FenceTest refusal = node -> {
            throw new IOException("wrong password for " + node);
        };
        assertThat(new PreflightCommand(_ -> facts, refusal, lines::add).run(ParameterSchema.NONE.check(Map.of())))
                .isEqualTo(2);
        assertThat(lines.getLast()).contains("! wrong password for b").doesNotContain("password for a");
    }

    @Test
    void anInspectionThatOutlastsTheTimeoutIsUnknown() throws IOException {
        ClusterFacts busy = facts("", true);
        cluster.facts = () -> busy;
        assertThat(cluster.run("preflight a --timeout 5").status()).isEqualTo(1);
    }
}
