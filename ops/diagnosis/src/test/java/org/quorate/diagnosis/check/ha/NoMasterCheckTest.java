package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.FakeClusterFacts.NOW;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.PVHP3;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.SERVICE;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.STATE;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.healthy;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.units;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.DoctorReport;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class NoMasterCheckTest {
    @Test
    void aHealthyClusterHasNoFinding() {
        DoctorReport report = healthy().report();
        assertThat(report.status()).isEqualTo(DoctorReport.Status.WELL);
        assertThat(report.notes()).isEmpty();
    }

    @Test
    void aMoveOrARestartIsNoFinding() {
        for (String state : List.of("queued", "request_start", "request_stop", "migrate", "relocate", "freeze")) {
            FakeClusterFacts cluster = healthy()
                    .all(SERVICE + "state", state)
                    .all(SERVICE + "running", false)
                    .all(PVHP3 + "mode", "restart")
                    .all(PVHP3 + "lrm_ms", NOW - 40_000)
                    .all(STATE + "master_ms", NOW - 40_000)
                    .set(3, "/units", units("activating"));
            assertThat(cluster.report().findings()).as(state).isEmpty();
        }
    }

    @Test
    void stoppedDaemonsAreStarted() {
        Finding finding = healthy()
                .all(STATE + "master_ms", NOW - 600_000)
                .all("/units", units("inactive"))
                .first(new NoMasterCheck(), Severity.FAILURE);
        assertThat(finding.evidence()).containsExactly("the last master, pvhp1 (node 1), wrote its status 10 min ago");
        assertThat(finding.command()).isEqualTo("systemctl start quorate-ha");
    }

    @Test
    void aTakeoverInProgressIsAWarning() {
        assertThat(healthy()
                        .all(STATE + "master_ms", NOW - 90_000)
                        .first(new NoMasterCheck(), Severity.WARNING)
                        .advice())
                .startsWith("Another node takes over");
    }

    @Test
    void theFirstServiceAndABootGetTime() {
        assertThat(healthy()
                        .all(STATE + "master_ms", 0)
                        .all(PVHP3 + "lrm_ms", 0)
                        .all(STATE + "configured_ms", NOW - 5000)
                        .report()
                        .findings())
                .isEmpty();
        assertThat(healthy()
                        .all(STATE + "master_ms", 0)
                        .all("/programs/1/age_ms", 130_000)
                        .report()
                        .findings())
                .isEmpty();
    }

    @Test
    void outdatedFilesOfANodeWithoutQuorumAreNotUsed() {
        FakeClusterFacts cluster =
                healthy().out(1).set(1, "/tree/state", "READ_ONLY").set(1, STATE + "master_ms", NOW - 600_000);
        assertThat(cluster.report().findings())
                .extracting(Finding::code)
                .isNotEmpty()
                .doesNotContain("QR-HA-001");
    }

    @Test
    void aSlowClockIsNotADeadMaster() {
        FakeClusterFacts cluster = healthy()
                .all(STATE + "master", "pvhp2")
                .all(STATE + "master_ms", NOW - 305_000)
                .skew(2, -300_000);
        assertThat(cluster.report().findings()).extracting(Finding::code).doesNotContain("QR-HA-001");
    }

    @Test
    void noCheckFailsOnAStateThatLacksItsMembers() {
        assertThat(healthy().all("/ha/state", Map.of()).report().unknown()).isEmpty();
        assertThat(healthy().all("/ha", Map.of()).report().unknown()).isEmpty();
    }
}
