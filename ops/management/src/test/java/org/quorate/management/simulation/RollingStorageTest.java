package org.quorate.management.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.management.simulation.RollingScenarios.reboot;
import static org.quorate.management.simulation.RollingScenarios.restart;
import static org.quorate.management.simulation.RollingScenarios.runUntil;
import static org.quorate.management.simulation.RollingScenarios.start;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.management.rolling.RollingOperation.Resumption;
import org.quorate.management.rolling.state.RollingDetails;
import org.quorate.management.rolling.state.RollingPlan;
import org.quorate.management.rolling.state.RollingState.Status;
import org.quorate.management.rolling.state.RollingStep;

/** Tests how a rolling operation treats replicated storage. {@link FakeCeph} checks the invariants. */
class RollingStorageTest extends RollingTestBase {
    private FakeCeph withCeph() {
        cluster.ceph.install();
        return cluster.ceph;
    }

    @Test
    void eachNodeWaitsForCephToRecoverAndKeepsTheOperatorsFlag() {
        FakeCeph ceph = withCeph();
        ceph.noout.add("osd.2");
        succeeds(start(cluster, reboot()));
        ends(Status.DONE, "");
        assertThat(ceph.isDegraded()).isFalse();
        assertThat(ceph.noout).containsExactly("osd.2");
    }

    @Test
    void aNodeThatCephCannotSpareIsRefused() {
        FakeCeph ceph = withCeph();
        ceph.down.add("osd.2");
        refused(start(cluster, reboot("b")), "the storage cannot spare node 'b': Ceph's osd.2 is down");
        refused(start(cluster, RollingScenarios.run("b")), "osd.2 is down");
        ceph.down.clear();
        ceph.indispensable = "osd";
        refused(start(cluster, reboot("b")), "osd.1 must not stop: Error EBUSY");
        ceph.indispensable = "mon";
        refused(start(cluster, reboot("b")), "mon.b must not stop");
        refused(start(cluster, RollingScenarios.run("b")), "mon.b must not stop");
        ceph.indispensable = "";
        succeeds(start(cluster, RollingScenarios.run("b")));
        ends(Status.DONE, "");
    }

    /** Has the server b1 on the node b hold the rank 0. */
    private void withMetadataServer(FakeCeph ceph) {
        cluster.node("b").put("/proc/net/unix", FakeCeph.socket("osd.1") + FakeCeph.socket("mds.b1"));
        ceph.fsmap
                .putArray("filesystems")
                .addObject()
                .withObject("/mdsmap/info/gid_1")
                .put("name", "b1");
    }

    @Test
    void aMetadataServerThatCephCannotSpareIsNotStopped() {
        FakeCeph ceph = withCeph();
        withMetadataServer(ceph);
        ceph.indispensable = "mds";
        refused(start(cluster, reboot("b")), "mds.b1 must not stop");
        ceph.indispensable = "";
        succeeds(start(cluster, reboot("b")));
    }

    @Test
    void aTurnEndsOnlyWhenNoFileSystemIsDegraded() {
        FakeCeph ceph = withCeph();
        withMetadataServer(ceph);
        succeeds(start(cluster, reboot("b")));
        runUntil(cluster, () -> ceph.down.contains("osd.1"));
        ceph.isFileSystemDegraded = true;
        ends(Status.PAUSED, "a file system of Ceph is degraded");
        ceph.isFileSystemDegraded = false;
        completesAfter(Resumption.DEFAULT);
    }

    @Test
    void aRestartOfTheDaemonsDoesNotConcernCeph() {
        withCeph().down.add("osd.2");
        succeeds(start(cluster, restart("b")));
        ends(Status.DONE, "");
    }

    @Test
    void anOsdThatFailsDuringTheDrainKeepsTheNodeUp() {
        FakeCeph ceph = withCeph();
        succeeds(start(cluster, reboot("a")));
        runUntil(cluster, () -> ha().isMaintenanceRequested("a"));
        ceph.down.add("osd.1");
        ends(Status.PAUSED, "osd.1 is down");
        assertThat(jobs("a").begun).isEmpty();
        assertThat(ceph.noout).isEmpty();
    }

    @Test
    void theAfterHookRunsWithoutNoout() {
        FakeCeph ceph = withCeph();
        succeeds(start(
                cluster, new RollingPlan(List.of("b"), List.of(), true, "", "wait for HEALTH_OK", false, false, 600)));
        runUntil(cluster, () -> jobs("b").begun.contains("after-0"));
        assertThat(ceph.noout).isEmpty();
    }

    @Test
    void anAbortClearsNooutForANodeThatDoesNotReturn() {
        FakeCeph ceph = withCeph();
        jobs("b").bootTime = Duration.ofDays(1);
        succeeds(start(cluster, reboot("b")));
        ends(Status.PAUSED, "'b' does not report");
        assertThat(ceph.noout).containsExactly("osd.1");
        abort();
        runUntil(cluster, () -> state().details().turn().noout().isEmpty());
        assertThat(ceph.noout).isEmpty();
    }

    @Test
    void anOsdThatDoesNotComeBackIsAwaitedUntilItIsMarkedOut() {
        FakeCeph ceph = withCeph();
        succeeds(start(cluster, reboot("b")));
        runUntil(cluster, () -> !ceph.down.isEmpty());
        runUntil(cluster, ceph.down::isEmpty);
        ceph.down.add("osd.1");
        ends(Status.PAUSED, "osd.1 is down; start it, or mark it out");
        refused(RollingScenarios.resume(cluster, Resumption.SKIP), "apply only to");
        ceph.out.add("osd.1");
        completesAfter(Resumption.DEFAULT);
        assertThat(ceph.noout).isEmpty();
    }

    @Test
    void nooutEndsDuringAPauseWhenTheNodeIsBack() {
        FakeCeph ceph = withCeph();
        jobs("b").bootTime = Duration.ofMinutes(15);
        succeeds(start(cluster, reboot("b")));
        ends(Status.PAUSED, "'b' does not report");
        runUntil(cluster, ceph.noout::isEmpty);
        assertThat(ceph.down).isEmpty();
        assertThat(state().status()).isEqualTo(Status.PAUSED);
    }

    @Test
    void theOperatorCanAcceptDegradedDataButNotARefusalOfCeph() {
        FakeCeph ceph = withCeph();
        ceph.down.add("osd.2");
        ceph.indispensable = "osd";
        RollingDetails allowing = RollingDetails.of("", false, true);
        refused(start(cluster, reboot("b"), allowing), "osd.1 must not stop");
        succeeds(start(cluster, RollingScenarios.run("b"), allowing));
        ends(Status.DONE, "");
    }

    @Test
    void theCheckIsRepeatedBetweenACommandAndItsReboot() {
        jobs("b").passingChecks.add("in-sync");
        RollingPlan plan = new RollingPlan(List.of("b"), List.of("upgrade"), true, "", "", false, false, 600);
        succeeds(start(cluster, plan, RollingDetails.of("in-sync", false, false)));
        runUntil(cluster, jobs("b")::isRunning);
        jobs("b").passingChecks.clear();
        ends(Status.PAUSED, "the --check hook does not succeed");
        assertThat(jobs("b").begun).containsExactly("command-0");
    }

    @Test
    void storageThatCannotBeAskedNeedsAHook() {
        cluster.node("b").put("/proc/net/unix", FakeCeph.socket("osd.3"));
        cluster.node("c").put("/sys/block/drbd0/size", "8\n");
        refused(start(cluster, reboot("b")), "'b' holds data of Ceph; pass a --check hook");
        refused(start(cluster, reboot("c")), "'c' holds data of DRBD");
        succeeds(start(cluster, new RollingPlan(List.of(), List.of(), true, "", "wait", false, false, 600)));
    }

    @Test
    void drbdIsCheckedBeforeTheFirstNodeEvenWithOnlyAnAfterHook() {
        RollingPlan plan = new RollingPlan(List.of("c"), List.of(), true, "", "wait", false, false, 600);
        cluster.node("c").put("/sys/block/drbd0/size", "8\n");
        String status =
                "r0 role:Secondary\n  disk:UpToDate\n  b connection:Connected role:Primary\n    peer-disk:UpToDate\n  a role:Secondary\n    peer-disk:Diskless peer-client:yes\n";
        cluster.node("c").put("/usr/sbin/drbdsetup", status.replace("peer-disk:UpToDate", "peer-disk:Inconsistent"));
        refused(start(cluster, plan), "DRBD is not in sync (peer-disk:Inconsistent)");
        cluster.node("c").put("/usr/sbin/drbdsetup", status.replace("client:yes", "client:no"));
        refused(start(cluster, plan), "DRBD is not in sync (peer-disk:Diskless)");
        cluster.node("c").put("/usr/sbin/drbdsetup", status);
        succeeds(start(cluster, plan));
    }

    @Test
    void theCheckMustPassBeforeTheFirstNodeAndAfterEach() {
        cluster.node("b").put("/sys/block/drbd0/size", "8\n");
        succeeds(start(cluster, reboot("b", "c"), RollingDetails.of("in-sync", false, false)));
        ends(Status.PAUSED, "the --check hook does not succeed");
        assertThat(state().step()).isEqualTo(RollingStep.CHECK);

        jobs("b").passingChecks.add("in-sync");
        jobs("c").passingChecks.add("in-sync");
        jobs("b").atShutdown = jobs("b").passingChecks::clear;
        succeeds(RollingScenarios.resume(cluster, Resumption.DEFAULT));
        runTo(RollingStep.RETURN);
        waitsFor("the --check hook does not succeed");
        jobs("b").passingChecks.add("in-sync");
        ends(Status.DONE, "");
    }
}
