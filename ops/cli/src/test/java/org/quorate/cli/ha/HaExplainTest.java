package org.quorate.cli.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.cli.ha.HaFixture.DB;
import static org.quorate.cli.ha.HaFixture.WEB;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.ha.status.Disarm;
import org.quorate.ha.status.FenceWait;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.ServiceState;
import org.quorate.management.spi.PmxcfsControl.AwaitedNode;

/** Tests {@code ha-manager explain}. */
final class HaExplainTest {
    private final HaFixture cluster;

    HaExplainTest(@TempDir Path mount) throws IOException {
        cluster = new HaFixture(mount);
        cluster.runWebAndDatabase();
    }

    private void run(String line) {
        assertThat(cluster.run(line)).isEqualTo(new HaFixture.Result("", "", 0));
    }

    private String explain(String sid) {
        HaFixture.Result result = cluster.run("explain " + sid);
        assertThat(result.status()).as(result.err()).isZero();
        return result.out();
    }

    @Test
    void theExampleOfTheManual() throws IOException {
        run("rules add node-affinity home --resources " + WEB + " --nodes node1:2,node2:1 --strict");
        assertThat(Files.readString(Path.of("../../docs/reference/ha-manager.md")))
                .contains("# ha-manager explain " + WEB + '\n' + explain(WEB) + "```");
    }

    @Test
    void aServiceOffItsPreferredNodeIsAboutToMoveUnlessFailbackIsOff() {
        run("rules add node-affinity home --resources " + WEB + " --nodes node2");
        assertThat(explain(WEB)).contains("The master will move it", "node2  candidate");
        run("set " + WEB + " --failback 0");
        assertThat(explain(WEB)).contains("because failback is off").doesNotContain("will move");
    }

    @Test
    void aReturnAfterAMaintenanceIsPromisedOnlyIfTheMasterWouldOrderIt() throws IOException {
        cluster.changeStatus(status -> status.nodes.put("node2", NodeState.MAINTENANCE));
        cluster.changeEntry(WEB, entry -> entry.maintenanceNode = "node2");
        assertThat(explain(WEB)).contains("It returns to node2");
        run("set " + WEB + " --failback 0");
        assertThat(explain(WEB)).containsIgnoringWhitespaces("does not return to node2", "failback is off");
        run("set " + WEB + " --failback 1");
        cluster.changeEntry(DB, entry -> entry.node = "node1");
        run("rules add resource-affinity pair --resources " + WEB + ',' + DB + " --affinity positive");
        assertThat(explain(WEB)).containsIgnoringWhitespaces("does not return to node2", "its partners hold it");
    }

    @Test
    void aWaitForNewerFilesIsNamedAndRefusesChanges() throws IOException {
        cluster.setMembers(true, false);
        cluster.awaited = List.of(new AwaitedNode(3, "node3"));
        for (String query : List.of("status", "status --json", "explain " + DB)) {
            assertThat(cluster.run(query).out()).contains("wait for node 3 (node3)", "accept-stale");
        }
        for (String change : List.of("confirm-off node3", "remove " + WEB)) {
            HaFixture.Result result = cluster.run(change);
            assertThat(result.status()).isEqualTo(HaCommandLine.FAILED);
            assertThat(result.err())
                    .startsWith("writes to /etc/pve wait for node 3")
                    .contains("accept-stale");
        }

        cluster.duringPause = () -> cluster.awaited = List.of();
        assertThat(cluster.run("confirm-off node3").status())
                .as("a short wait is no error")
                .isZero();
    }

    @Test
    void partnersBarAndAttract() {
        run("rules add resource-affinity pair --resources " + WEB + ',' + DB + " --affinity negative");
        assertThat(explain(WEB))
                .contains(
                        "The rule 'pair' keeps it apart from " + DB, "node3  has " + DB + ", which must be kept apart");
        run("rules set resource-affinity pair --affinity positive");
        assertThat(explain(WEB))
                .contains(
                        "keeps it together with " + DB, "node3  candidate", "node2  allowed, but it must be together");
    }

    @Test
    void rulesThatDoNotApplyAreNamedWithTheReason() throws IOException {
        cluster.write("ha/rules.cfg", """
                resource-affinity: alone
                \taffinity positive
                \tresources systemd:web.service

                node-affinity: off
                \tdisable
                \tnodes node2
                \tresources systemd:web.service
                """);
        assertThat(explain(WEB))
                .contains(
                        "The rule 'alone' is ignored: rule is ineffective",
                        "The rule 'off' is disabled",
                        "node1  candidate");
    }

    @Test
    void aServiceOfALostNodeSaysWhatItWaitsFor() throws IOException {
        cluster.loseNode3(FenceWait.NO_TAKEOVER);
        assertThat(explain(DB))
                .startsWith(DB + " waits until node3 is fenced.")
                .contains("'ha-manager confirm-off node3'");
        run("rules add node-affinity home --resources " + DB + " --nodes node3 --strict");
        cluster.changeEntry(DB, entry -> entry.state = ServiceState.RECOVERY);
        assertThat(explain(DB)).contains("No node can take the service").doesNotContain("candidate");
    }

    @Test
    void anInstanceOnAnotherNodeIsReported() throws IOException {
        cluster.write("nodes/node2/lrm_status", "{\"timestamp\": 1, \"quorate\": {\"strays\": [\"" + WEB + "\"]}}");
        assertThat(explain(WEB)).contains("The LRM of node2 has found it running there");
        assertThat(explain(DB)).doesNotContain("has found it");
    }

    @Test
    void aFailedServiceSaysHowToClearTheError() throws IOException {
        cluster.changeEntry(WEB, entry -> {
            entry.state = ServiceState.ERROR;
            entry.failedNodes = List.of("node2", "node1");
        });
        assertThat(explain(WEB))
                .contains("failed to start on node2, node1", "'ha-manager set " + WEB + " --state disabled'");
    }

    @Test
    void whatStopsTheWholeManagerIsSaidFirst() throws IOException {
        run("add systemd:new.service");
        cluster.changeStatus(status -> status.fencing = null);
        assertThat(explain("systemd:new.service")).contains("is queued", "does not manage systemd units");
        cluster.changeStatus(status -> status.timestamp = 1L);
        assertThat(explain(WEB)).contains(".\n  No master is active");
        cluster.changeStatus(status -> status.disarm = new Disarm("freeze", true));
        assertThat(explain(WEB)).contains("arm-ha");
    }

    @ParameterizedTest
    @EnumSource(ServiceState.class)
    void everyStateHasASentence(ServiceState state) throws IOException {
        cluster.changeEntry(WEB, entry -> {
            entry.state = state;
            entry.target = state.isMove() ? "node2" : null;
        });
        assertThat(explain(WEB)).startsWith(WEB + ' ').contains("\nNodes:\n").doesNotContain("null");
    }
}
