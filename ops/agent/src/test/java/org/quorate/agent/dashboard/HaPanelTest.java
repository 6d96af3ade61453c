package org.quorate.agent.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.quorate.agent.FakeHaFacts;
import org.quorate.diagnosis.fact.PmxcfsFacts;

class HaPanelTest {
    private final DashboardClusterFixture cluster = new DashboardClusterFixture(3);
    // The fixture reads the clock, so the managers' times lie ahead of it however slowly the test runs.
    private final FakeHaFacts ha = new FakeHaFacts(System.currentTimeMillis() + 3_600_000, "n");

    private HaPanel panel() {
        cluster.ha = ha.facts();
        return Objects.requireNonNull(DashboardViewModel.of(cluster.facts()).ha());
    }

    @Test
    void aClusterWithoutHaHasNoPanel() {
        assertThat(DashboardViewModel.of(cluster.facts()).ha()).isNull();
    }

    @Test
    void aHealthyCluster() {
        HaPanel panel = panel();
        assertThat(panel.summary()).extracting(HaPanel.Status::level).containsExactly(StatusLevel.OK, StatusLevel.OK);
        assertThat(panel.services())
                .containsExactly(new HaPanel.ServiceRow(
                        "systemd:web.service", "n1", new HaPanel.Status(StatusLevel.OK, "started"), "started"));
        assertThat(panel.nodes()).extracting(HaPanel.NodeRow::watchdog).containsExactly("armed", "standby", "standby");
    }

    @Test
    void aHealthyClusterWithLeases() {
        ha.withLeases();
        HaPanel panel = panel();
        assertThat(panel.summary()).extracting(HaPanel.Status::level).containsOnly(StatusLevel.OK);
        assertThat(panel.summary().getLast().text()).endsWith("The failover time is 20 s.");
        assertThat(panel.nodes())
                .extracting(HaPanel.NodeRow::watchdog)
                .containsExactly("armed, with a lease", "standby", "standby");
    }

    @Test
    void aNodeThatWaitsForProof() {
        ha.serviceNode = 3;
        ha.serviceState = "fence";
        ha.missingProofOfThird = "it was not guarded";
        assertThat(panel().summary())
                .endsWith(new HaPanel.Status(
                        StatusLevel.FAILURE, "The master waits for proof that n3 is off: it was not guarded."));
    }

    @Test
    void aServiceOnALostNodeIsNotShownAsHealthy() {
        ha.serviceNode = 3;
        cluster.cutOff.add(3L);
        assertThat(panel().services().getFirst().state())
                .isEqualTo(new HaPanel.Status(StatusLevel.UNKNOWN, "last seen started"));
    }

    @Test
    void withoutQuorumNothingIsShownAsHealthy() {
        List.of(1L, 2L, 3L).forEach(id -> cluster.mounts.put(id, PmxcfsFacts.State.READ_ONLY));
        assertThat(panel().summary()).extracting(HaPanel.Status::level).containsOnly(StatusLevel.UNKNOWN);
        assertThat(panel().services().getFirst().state().level()).isEqualTo(StatusLevel.UNKNOWN);
    }

    @Test
    void aClosedPortAndARebuildAreShown() {
        ha.withLeases().silentPeersOfFirst = List.of("n2");
        ha.rebuildAwaitsThird = true;
        assertThat(panel().summary())
                .extracting(HaPanel.Status::text)
                .contains("The master is rebuilding its status, and waits for n3.")
                .anyMatch(text -> text.startsWith("UDP port 5413 is closed"));
    }
}
