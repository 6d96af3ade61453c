package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.FakeClusterFacts.NOW;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.PVHP3;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.SERVICE;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.healthy;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;

class UnmanagedServiceCheckTest {
    @Test
    void aNodeThatDoesNotComeBack() {
        assertThat(unmanagedFor(700_000).report().findings())
                .filteredOn(finding -> finding.code().equals(new UnmanagedServiceCheck().code()))
                .singleElement()
                .satisfies(
                        finding -> assertThat(finding.evidence()).contains("in the state freeze: systemd:web.service"));
    }

    @Test
    void aRebootIsNotLong() {
        assertThat(unmanagedFor(240_000).report().findings())
                .extracting(Finding::code)
                .doesNotContain(new UnmanagedServiceCheck().code());
    }

    @Test
    void theWayOutIsShownUnderTheAbsentNodeAtOnce() {
        FakeClusterFacts cluster = FakeHaCluster.with(FakeHaCluster.service(FakeHaCluster.WEB, true))
                .all(SERVICE + "state", "freeze")
                .out(3)
                .silent(3);
        assertThat(cluster.report().findings().getFirst().symptoms())
                .anyMatch(symptom -> symptom.headline().contains("confirm-off"));
    }

    private static FakeClusterFacts unmanagedFor(long millis) {
        return healthy()
                .all(SERVICE + "state", "freeze")
                .all(PVHP3 + "lrm_ms", NOW - millis)
                .out(3)
                .silent(3);
    }
}
