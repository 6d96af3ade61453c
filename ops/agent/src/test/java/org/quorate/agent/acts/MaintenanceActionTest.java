package org.quorate.agent.acts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.quorate.agent.FakeHaFacts;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.NodeFactsBuilder;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.fact.RollingFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.fact.UnknownReason;

/** Tests the plans for the node n1 of a cluster with HA services. */
class MaintenanceActionTest {
    private static final long NOW = 1_800_000_000_000L;

    private final FakeHaFacts ha = new FakeHaFacts(NOW, "n");
    private final FakeHaFiles files = new FakeHaFiles();
    private UnaryOperator<NodeFactsBuilder> gaps = UnaryOperator.identity();
    private @Nullable RollingFacts rolling;
    private PmxcfsFacts.State mount = PmxcfsFacts.State.WRITABLE;

    @Test
    void theServicesMoveBeforeCorosyncStops() throws IOException {
        assertThat(plan("begin").command()).isEqualTo("quorate ha-manager crm-command node-maintenance enable n1");
        assertThat(plan("begin").question()).isEmpty();
        assertThatThrownBy(() -> plan("end")).hasMessageEndingWith("is not in HA maintenance");

        ha.firstIsInMaintenance = true;
        assertThatThrownBy(() -> plan("begin")).hasMessageContaining("still has 1 HA service");

        ha.serviceNode = 2;
        assertThat(plan("begin").command()).isEqualTo("systemctl stop corosync");
        assertThat(plan("begin").question()).isEmpty();
        files.setStatus(status -> status.maintenanceRequests.put("n1", true));
        assertThat(plan("end").command()).isEqualTo("quorate ha-manager crm-command node-maintenance disable n1");
    }

    @Test
    void stoppingCorosyncUnderAnArmedWatchdogNeedsAnAnswer() throws IOException {
        mount = PmxcfsFacts.State.READ_ONLY;
        assertThat(plan("begin").question()).startsWith("This node has armed its watchdog");

        mount = PmxcfsFacts.State.WRITABLE;
        ha.firstIsInMaintenance = true;
        ha.serviceNode = 2;
        ha.master = 1;
        assertThat(plan("begin").question()).startsWith("This node is the HA master");
    }

    @Test
    void stoppingCorosyncUnderALeaseResetsNothing() throws IOException {
        mount = PmxcfsFacts.State.READ_ONLY;
        ha.withLeases().master = 1;
        assertThat(plan("begin").question()).isEmpty();
    }

    @Test
    void aDisarmedClusterMovesNothing() throws IOException {
        ha.disarm = "disarmed";
        assertThat(plan("begin").command()).isEqualTo("systemctl stop corosync");
        assertThat(plan("begin").question()).isEmpty();
    }

    @Test
    void nothingIsQueuedForAMasterThatDoesNotExist() {
        ha.masterAgeMs = 600_000;
        assertThatThrownBy(() -> plan("begin")).hasMessageStartingWith("there is no HA master");
    }

    @Test
    void aMissingFactNeverSelectsTheStopOfCorosync() {
        for (UnaryOperator<NodeFactsBuilder> gap : List.<UnaryOperator<NodeFactsBuilder>>of(
                facts -> facts.ha(null).unknown(Map.of(NodeFacts.HA_FILES, UnknownReason.TIMED_OUT)),
                facts -> facts.ha(null)
                        .tree(null)
                        .unknown(Map.of(
                                NodeFacts.TREE, UnknownReason.TIMED_OUT, NodeFacts.UNITS, UnknownReason.TIMED_OUT)),
                facts -> facts.tree(null).unknown(Map.of(NodeFacts.TREE, UnknownReason.TIMED_OUT)),
                facts -> facts.ring(null).unknown(Map.of(NodeFacts.PROGRAMS, UnknownReason.TIMED_OUT)))) {
            gaps = gap;
            assertThatThrownBy(() -> plan("begin")).hasMessageStartingWith("it is unknown whether");
            assertThatThrownBy(() -> plan("end")).hasMessageStartingWith("it is unknown whether");
        }
    }

    @Test
    void aSilentMountAllowsTheStopOnlyIfNoHaDaemonRuns() throws IOException {
        mount = PmxcfsFacts.State.SILENT;
        gaps = facts -> facts.ha(null);
        assertThat(plan("begin").command()).isEqualTo("systemctl stop corosync");
        gaps = facts -> facts.ha(null)
                .units(List.of(new SystemdUnitFacts(
                        SystemdUnitFacts.WATCHDOG_MUX, "active", 0, "success", 0, true, false, false, "")));
        assertThatThrownBy(() -> plan("begin")).hasMessageStartingWith("it is unknown whether HA services run on n1");
    }

    @Test
    void corosyncIsNotStoppedDuringARollingOperation() {
        gaps = facts -> facts.ha(null);
        rolling = new RollingFacts("reboot", false, "n2", "check", 2, 3, "", NOW);
        assertThatThrownBy(() -> plan("begin")).hasMessageStartingWith("a rolling operation is under way");
    }

    @Test
    void aConfirmedMoveWaitsForNoFurtherFacts() throws IOException {
        MaintenanceAction maintenance = new MaintenanceAction(
                () -> "n1",
                () -> {
                    throw new AssertionError("the facts were collected again");
                },
                HaAction.maintenance(files.host()));
        maintenance.run(plan("begin"), maintenance.parameters().check(Map.of("verb", "begin")), _ -> {});
        assertThat(files.read("ha/crm_commands")).contains("enable-node-maintenance n1\n");
    }

    private ActionPlan plan(String verb) throws IOException {
        RingFacts.Votes votes = new RingFacts.Votes(3, 3, 2, List.of(), 0, Map.of(1L, 1L));
        RingFacts ring = new RingFacts(
                CorosyncSettings.NONE,
                "1.4",
                true,
                List.of(1L, 2L, 3L),
                votes,
                List.of(),
                Map.of(),
                List.of(),
                List.of(),
                Map.of());
        PmxcfsFacts tree = new PmxcfsFacts(
                "/etc/pve", mount, CorosyncSettings.NONE, Map.of(), Map.of(), "", false, false, 0, 0, 0);
        NodeFactsBuilder facts = NodeFacts.builder("n1", NOW)
                .nodeId(1)
                .ring(ring)
                .tree(tree.with(null, null, null, rolling))
                .ha(ha.facts());
        MaintenanceAction maintenance =
                new MaintenanceAction(() -> "n1", () -> gaps.apply(facts).build(), HaAction.maintenance(files.host()));
        return maintenance.plan(maintenance.parameters().check(Map.of("verb", verb)));
    }
}
