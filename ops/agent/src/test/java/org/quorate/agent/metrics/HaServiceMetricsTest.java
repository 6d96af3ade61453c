package org.quorate.agent.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.agent.FakeHaFacts;

class HaServiceMetricsTest {
    private final ExampleNodeFacts node = new ExampleNodeFacts();

    @Test
    void theSamplesFollowTheState() {
        FakeHaFacts ha = new FakeHaFacts(ExampleNodeFacts.NOW_MS, "pve");
        ha.serviceState = "fence";
        ha.serviceNode = 3;
        ha.missingProofOfThird = "it was not guarded";
        ha.masterAgeMs = 70_000;
        node.ha = ha.facts();
        assertThat(node.samples())
                .containsEntry("quorate_ha_services{state=\"fence\"}", "1")
                .containsEntry("quorate_ha_services{state=\"started\"}", "0")
                .containsEntry(
                        "quorate_ha_service_info{owner=\"pve3\",requested=\"started\",service=\"systemd:web.service\",state=\"fence\"}",
                        "1")
                .containsEntry("quorate_ha_service_as_requested{service=\"systemd:web.service\"}", "0")
                .containsEntry("quorate_ha_waiting_for_proof{owner=\"pve3\"}", "1")
                .containsEntry("quorate_ha_master_alive", "0")
                .containsEntry("quorate_ha_lrm_alive", "1")
                .doesNotContainKey("quorate_ha_watchdog_takeover");
    }

    @Test
    void aLeaseIsReported() {
        assertThat(node.samples())
                .containsEntry("quorate_ha_leased", "1")
                .containsEntry("quorate_ha_unreachable_guards", "0");
    }

    @Test
    void withoutQuorumOnlyTheLastResetIsKnown() {
        node.isQuorate = false;
        assertThat(node.samples().keySet())
                .filteredOn(name -> name.startsWith("quorate_ha_"))
                .containsExactly("quorate_ha_last_reset_timestamp_seconds");
    }

    @Test
    void aClusterWithoutHaHasNone() {
        node.ha = null;
        assertThat(node.text()).doesNotContain("quorate_ha_");
    }
}
