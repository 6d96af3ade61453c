package org.quorate.diagnosis.finding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.check.FakeMounts;
import org.quorate.diagnosis.check.conf.AuthkeyMismatchCheck;
import org.quorate.diagnosis.check.ha.FakeHaCluster;
import org.quorate.diagnosis.fact.SystemdUnitFacts;

class FixCostTest {
    private static final FixStep RESTART = Systemctl.RESTART.of("corosync");

    private static String cost(FakeClusterFacts cluster, FixStep fix) {
        return FakeFix.finding(cluster, 0, fix).risk();
    }

    private static List<SystemdUnitFacts> active(String... names) {
        return Stream.of(names)
                .map(name -> new SystemdUnitFacts(name, "active", 3_600_000, "success", 0, true, false, false, ""))
                .toList();
    }

    @Test
    void theFixForAWrongAuthkeyNamesPacemaker() {
        FakeClusterFacts cluster = new FakeClusterFacts(3).out(1).set(1, "/conf/key_fingerprint", "ff");
        assertThat(cluster.first(new AuthkeyMismatchCheck(), Severity.FAILURE).risk())
                .startsWith("nothing; the old file");

        cluster.set(1, "/units", active("corosync", "pacemaker"));
        assertThat(cluster.first(new AuthkeyMismatchCheck(), Severity.FAILURE).risk())
                .startsWith("pacemaker on pvhp1")
                .doesNotContain("nothing");
    }

    @Test
    void everyWayToStopCorosyncNamesWhatStopsWithIt() {
        FakeClusterFacts cluster = new FakeClusterFacts(3).set(2, "/units", active("corosync", "sbd", "pacemaker"));
        for (Systemctl verb :
                List.of(Systemctl.STOP, Systemctl.RESTART, Systemctl.RESET_AND_RESTART, Systemctl.DISABLE_NOW)) {
            assertThat(cost(cluster, verb.of("corosync").on(2))).contains("pacemaker and sbd on pvhp2");
            assertThat(cost(cluster, verb.of("corosync").on(3))).doesNotContain("pacemaker");
        }
        assertThat(cost(cluster, Systemctl.ENABLE.of("corosync").on(2))).isEqualTo("nothing");
    }

    @Test
    void aRestartThatCostsQuorumSaysSo() {
        assertThat(cost(FakeMounts.cluster(), RESTART)).startsWith("the node's vote for a few seconds");
        assertThat(cost(FakeMounts.cluster().out(3), RESTART)).startsWith("quorum on all nodes");
    }

    @Test
    void onlyADaemonThatRunsCanBeInterrupted() {
        FixStep fix = FixSteps.RESTART_PMXCFS.losing("an edit");
        assertThat(cost(FakeMounts.cluster(), fix)).startsWith("an edit; access to /etc/pve");
        assertThat(cost(FakeMounts.cluster().set(1, "/tree/state", "NOT_MOUNTED"), fix))
                .isEqualTo("an edit");
    }

    @Test
    void aRestartOfPmxcfsNamesTheWatchdogThatDependsOnIt() {
        assertThat(cost(FakeHaCluster.healthy(), FixSteps.RESTART_PMXCFS.on(3))).contains("watchdog resets");
        assertThat(cost(FakeHaCluster.healthy(), FixSteps.RESTART_PMXCFS.on(2))).doesNotContain("watchdog");
        assertThat(cost(FakeHaCluster.leased(), FixSteps.RESTART_PMXCFS.on(3))).doesNotContain("watchdog");
    }

    @Test
    void aMasterHoldsItsWatchdogAlsoIfItsLrmHasDied() {
        FakeClusterFacts cluster = FakeHaCluster.healthy().all("/ha/state/nodes/0/lrm_ms", FakeMounts.YESTERDAY);
        assertThat(cost(cluster, RESTART)).contains("watchdog resets");
        assertThat(cost(cluster.all("/ha/state/disarm", "disarmed"), RESTART)).doesNotContain("watchdog");
    }
}
