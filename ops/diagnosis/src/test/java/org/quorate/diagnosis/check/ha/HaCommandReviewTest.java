package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.CommandRisk;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

class HaCommandReviewTest {
    private static Finding reviewed(FakeClusterFacts cluster, long node, String command) {
        HealthCheck check = new HealthCheck("QR-TEST-001", DoctorCheckStage.RISK, "", "") {
            @Override
            public void examine(DoctorCheckContext exam) {
                exam.report(Severity.WARNING, node, "a fault")
                        .suggestFix("Fix it.", CommandRisk.RESTARTS_PMXCFS, command);
            }
        };
        return DoctorCheckContext.run(List.of(check), cluster.facts(), false, ZoneOffset.UTC)
                .findings()
                .getFirst();
    }

    @Test
    void theDoctorNeverDeclaresANodeOffForHa() {
        String command = "pvecm qdevice remove --others-are-off && pvecm delnode pvhp3";
        assertThat(reviewed(FakeHaCluster.leased(), 3, command).command()).isEmpty();
        assertThat(reviewed(new FakeClusterFacts(3), 3, command).command()).isEqualTo(command);
    }

    @Test
    void theLastVotesAreRestartedOnlyWhileHaIsDisarmed() {
        String restart = "systemctl restart corosync";
        assertThat(reviewed(FakeHaCluster.leased(), 2, restart).command()).isEqualTo(restart);
        FakeClusterFacts degraded =
                FakeHaCluster.leased().all("/ring/members", List.of(1, 2)).all("/ring/votes/total", 2);
        assertThat(reviewed(degraded, 2, restart).command()).isEmpty();
        assertThat(reviewed(degraded, 3, restart).command()).isEqualTo(restart);
        assertThat(reviewed(degraded.all(FakeHaCluster.STATE + "disarm", "disarmed"), 2, restart)
                        .command())
                .isEqualTo(restart);
    }

    @Test
    void aRestartOfPmxcfsNamesTheWatchdogThatDependsOnIt() {
        assertThat(reviewed(FakeHaCluster.healthy(), 3, "systemctl restart pve-cluster")
                        .risk())
                .contains("watchdog resets");
        assertThat(reviewed(FakeHaCluster.leased(), 3, "systemctl restart pve-cluster")
                        .risk())
                .doesNotContain("watchdog");
    }
}
