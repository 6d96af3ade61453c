package org.quorate.agent.acts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.agent.FakeHaFacts;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.RingFacts;

/** Tests the plans for the node n1 of a cluster with HA services. */
class MaintenanceActionTest {
    private static final long NOW = 1_800_000_000_000L;

    private final FakeHaFacts ha = new FakeHaFacts(NOW, "n");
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
        NodeFacts facts = NodeFacts.builder("n1", NOW)
                .nodeId(1)
                .ring(ring)
                .tree(tree)
                .ha(ha.facts())
                .build();
        MaintenanceAction maintenance = new MaintenanceAction(() -> facts);
        return maintenance.plan(maintenance.parameters().check(Map.of("verb", verb)));
    }
}
