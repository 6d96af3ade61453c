package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.finding.FixEffect.General.DECLARES_NODES_OFF;
import static org.quorate.diagnosis.finding.FixSteps.change;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.FakeFix;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.FixStep;
import org.quorate.diagnosis.finding.Systemctl;

class HaCommandReviewTest {
    private static Finding reviewed(FakeClusterFacts cluster, long node, FixStep fix) {
        return FakeFix.finding(cluster, 0, fix.on(node));
    }

    @Test
    void theDoctorNeverDeclaresANodeOffForHa() {
        FixStep command = change("pvecm qdevice remove --others-are-off", DECLARES_NODES_OFF);
        assertThat(reviewed(FakeHaCluster.leased(), 3, command).command()).isEmpty();
        assertThat(reviewed(new FakeClusterFacts(3), 3, command).command()).contains("--others-are-off");
    }

    @Test
    void theLastVotesAreRestartedOnlyWhileHaIsDisarmed() {
        FixStep restart = Systemctl.RESTART.of("corosync");
        assertThat(reviewed(FakeHaCluster.leased(), 2, restart).command()).contains("systemctl restart corosync");
        FakeClusterFacts degraded =
                FakeHaCluster.leased().all("/ring/members", List.of(1, 2)).all("/ring/votes/total", 2);
        assertThat(reviewed(degraded, 2, restart).command()).isEmpty();
        assertThat(reviewed(degraded, 3, restart).command()).contains("systemctl restart corosync");
        assertThat(reviewed(degraded.all(FakeHaCluster.STATE + "disarm", "disarmed"), 2, restart)
                        .command())
                .contains("systemctl restart corosync");
    }
}
