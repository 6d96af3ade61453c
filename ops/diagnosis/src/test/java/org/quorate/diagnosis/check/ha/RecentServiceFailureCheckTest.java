package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.SERVICE;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.WEB;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.assertSilent;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.event;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.failed;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.service;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.with;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.fact.HaFacts;
import org.quorate.diagnosis.finding.Severity;

class RecentServiceFailureCheckTest {

    @Test
    void aServiceThatHasMovedIsQuotedFromItsFormerNode() {
        FakeClusterFacts cluster =
                failed(with(service(WEB, true)), "it has exited", "segfault").all(SERVICE + "node", "pvhp1");
        assertThat(cluster.first(new RecentServiceFailureCheck(), Severity.WARNING)
                        .headline())
                .endsWith("on pvhp3 (node 3): segfault");
        assertThat(cluster.set(3, "/ha/local/instances/0/error_age_ms", 900_000)
                        .first(new RecentServiceFailureCheck(), Severity.WARNING)
                        .headline())
                .doesNotContain("segfault");
    }

    @Test
    void aFailedMigrationCountsUntilTheCleanup() {
        FakeClusterFacts cluster = with(service("vm:100", true))
                .set(3, "/ha/events", List.of(event(HaFacts.Event.ACTION_FAILED, 9000, "vm:100", "local CD-ROM")));
        assertThat(cluster.first(new RecentServiceFailureCheck(), Severity.WARNING)
                        .headline())
                .endsWith("local CD-ROM");
        assertSilent(cluster.set(1, "/ha/events", List.of(event(HaFacts.Event.SERVICE_CLEANED_UP, 100, "vm:100", ""))));
    }
}
