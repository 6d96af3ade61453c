package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.PVHP3;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.STATE;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.WEB;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.service;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.with;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.fact.HaLocalFacts.Instance;
import org.quorate.diagnosis.fact.HaRuleFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class BlockedServiceCheckTest {

    @Test
    void aMissingPrerequisiteAndACycleAreNamed() {
        assertThat(with(service(WEB, false, "ocf:gone"))
                        .first(new BlockedServiceCheck(), Severity.FAILURE)
                        .headline())
                .endsWith("ocf:gone, which is not an HA service");
        assertThat(with(service(WEB, false, "ocf:a"), service("ocf:a", false, WEB))
                        .first(new BlockedServiceCheck(), Severity.FAILURE)
                        .headline())
                .endsWith("in turn");
    }

    @Test
    void aPrerequisiteThatFailsToStopIsQuoted() {
        FakeClusterFacts cluster = with(service("ocf:data", true), service(WEB, true, "ocf:data"))
                .all(FakeHaCluster.SERVICE + "requested", "stopped")
                .all(FakeHaCluster.SERVICE + "state", "request_stop")
                .set(
                        3,
                        "/ha/local/instances",
                        List.of(
                                new Instance(
                                        "ocf:data", "", "failed", 9000, List.of("cannot unmount"), 9000, List.of()),
                                new Instance(WEB, "", "inactive", 60_000, List.of(), 0, List.of())));
        assertThat(Stream.concat(cluster.report().findings().stream(), cluster.report().notes().stream()))
                .extracting(Finding::headline)
                .containsExactlyInAnyOrder(
                        "ocf:data has not stopped on pvhp3 (node 3): cannot unmount",
                        WEB + " does not start, because it waits for ocf:data, which is set to stopped");
    }

    @Test
    void aMaintenanceThatIsOnlyRequestedBlocksNothing() {
        assertThat(with(service(WEB, true))
                        .all(PVHP3 + "maintenance", true)
                        .report()
                        .findings())
                .extracting(Finding::code)
                .doesNotContain("QR-HA-028");
    }

    @Test
    void aRuleThatPreventsMaintenanceIsQuoted() {
        HaRuleFacts rule = new HaRuleFacts(
                "pin", "node-affinity", List.of(WEB), Map.of("pvhp3", 0), true, true, false, "", List.of());
        assertThat(with(service(WEB, true))
                        .all(STATE + "rules", List.of(rule))
                        .all(PVHP3 + "maintenance", true)
                        .all(PVHP3 + "state", "maintenance")
                        .first(new BlockedServiceCheck(), Severity.WARNING)
                        .headline())
                .endsWith("the strict rule 'pin' allows only pvhp3");
    }
}
