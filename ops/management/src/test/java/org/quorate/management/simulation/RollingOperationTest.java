package org.quorate.management.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.quorate.management.simulation.OperationScenarios.add;
import static org.quorate.management.simulation.OperationScenarios.after;
import static org.quorate.management.simulation.OperationScenarios.withMachine;
import static org.quorate.management.simulation.RollingScenarios.reboot;
import static org.quorate.management.simulation.RollingScenarios.resume;
import static org.quorate.management.simulation.RollingScenarios.run;
import static org.quorate.management.simulation.RollingScenarios.runUntil;
import static org.quorate.management.simulation.RollingScenarios.start;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ManagerStatusJson;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;
import org.quorate.ha.status.ShutdownOrder;
import org.quorate.ha.store.PveStore;
import org.quorate.host.BootId;
import org.quorate.management.change.ClusterLeave;
import org.quorate.management.host.EtcPve;
import org.quorate.management.rolling.RollingOperation;
import org.quorate.management.rolling.RollingOperation.Resumption;
import org.quorate.management.rolling.state.RollingDetails;
import org.quorate.management.rolling.state.RollingFile;
import org.quorate.management.rolling.state.RollingPlan;
import org.quorate.management.rolling.state.RollingState.Status;
import org.quorate.management.rolling.state.RollingStep;

/** Tests what a rolling operation refuses, and where it pauses. {@link FakeRollingJobs} checks its invariants. */
class RollingOperationTest extends RollingTestBase {
    @Test
    void everyNodeTakesEachStepOnceAndTheOperatorsMaintenanceStays() {
        write("ha/crm_commands", "enable-node-maintenance c\n");
        succeeds(start(cluster, new RollingPlan(List.of(), List.of("upgrade"), true, "x", "y", false, false, 600)));
        ends(Status.DONE, "");
        assertThat(state().plan().nodes()).containsExactly("b", "c", "a");
        assertThat(cluster.nodes)
                .allSatisfy(node ->
                        assertThat(node.jobs.begun).containsExactly("before-0", "command-0", "reboot-0", "after-0"));
        assertThat(ha().servicesOn("a")).containsKey("vm:500");
        assertThat(ha().nodes.values()).containsExactly(NodeState.ONLINE, NodeState.ONLINE, NodeState.MAINTENANCE);
    }

    private void startWithAPair(String properties) {
        ManagerStatus status = ha();
        status.services.put("vm:501", new ServiceEntry(ServiceState.STARTED, "a", "other"));
        write(PveStore.MANAGER_STATUS, ManagerStatusJson.format(status));
        write("ha/resources.cfg", "vm: 500\n\nvm: 501\n" + properties);
        write("ha/rules.cfg", "resource-affinity: pair\n\taffinity positive\n\tresources vm:500,vm:501\n");
        succeeds(start(cluster, rebootWithoutPreflight("a")));
    }

    @Test
    void servicesThatHoldEachOtherAreMovedBack() {
        startWithAPair("");
        ends(Status.DONE, "");
        assertThat(ha().servicesOn("a")).containsOnlyKeys("vm:500", "vm:501");
    }

    @Test
    void aGroupWithoutFailbackStaysAway() {
        startWithAPair("\tfailback 0\n");
        ends(Status.DONE, "");
        assertThat(ha().servicesOn("a")).isEmpty();
    }

    @Test
    void aGroupThatARuleKeepsAwayDoesNotHoldUpTheTurn() {
        startWithAPair("");
        runUntil(cluster, () -> ha().servicesOn("a").isEmpty());
        write("ha/rules.cfg", """
                resource-affinity: pair
                \taffinity positive
                \tresources vm:500,vm:501

                node-affinity: home
                \tnodes b
                \tresources vm:500
                """);
        ends(Status.DONE, "");
        assertThat(ha().servicesOn("b")).containsKeys("vm:500", "vm:501");
        assertThat(cluster.transcript).anyMatch(line -> line.contains("not allowed on target node 'a'"));
    }

    private void pinToA() {
        write("ha/rules.cfg", "node-affinity: pin\n\tnodes a\n\tresources vm:500\n\tstrict 1\n");
    }

    @Test
    void aPinnedServiceIsRefusedEvenWithoutThePreflight() {
        pinToA();
        refused(
                start(cluster, rebootWithoutPreflight("a")),
                "vm:500 cannot leave node 'a' (b: not allowed by the strict rule 'pin'");
    }

    @Test
    void aServiceThatIsPinnedDuringTheDrainPausesAtOnce() {
        succeeds(start(cluster, rebootWithoutPreflight("a")));
        runToHaCommand();
        pinToA();
        ManagerStatus status = ha();
        status.maintenanceRequests.put("a", true);
        status.nodes.put("a", NodeState.MAINTENANCE);
        write(PveStore.MANAGER_STATUS, ManagerStatusJson.format(status));
        write("ha/crm_commands", "");
        cluster.advance(Duration.ofSeconds(5));
        assertThat(state().status()).isEqualTo(Status.PAUSED);
        assertThat(state().reason()).contains("the strict rule 'pin'");
    }

    private void abortWithADrained() {
        jobs("a").failing.add("before-0");
        succeeds(start(cluster, run("a")));
        ends(Status.JOB_FAILED, "");
        abort();
    }

    @Test
    void theNextOperationEndsTheMaintenanceOfAnAbortedOne() {
        abortWithADrained();
        refused(start(cluster, reboot("b", "a")), "name it first in --nodes");
        succeeds(start(cluster, reboot()));
        ends(Status.DONE, "");
        assertThat(state().plan().nodes()).containsExactly("a", "b", "c");
        assertThat(ha().nodes.values()).containsOnly(NodeState.ONLINE);
        assertThat(ha().servicesOn("a")).containsKey("vm:500");
    }

    @Test
    void aMaintenanceThatTheOperatorBeginsAfterAnAbortStays() {
        abortWithADrained();
        write("ha/crm_commands", "disable-node-maintenance a\n");
        runUntil(cluster, () -> state().leftInMaintenance().isEmpty());
        write("ha/crm_commands", "enable-node-maintenance a\n");
        FakeHaMaster.round(cluster);
        succeeds(start(cluster, reboot("a")));
        ends(Status.DONE, "");
        assertThat(ha().isMaintenanceRequested("a")).isTrue();
    }

    @Test
    void onlyDaemonsThatAnUpgradeHasReplacedAreRestarted() {
        cluster.nodes.forEach(node -> node.jobs.mainPids.put("pve-cluster", 7));
        cluster.node("b").put("/proc/7/exe", "/usr/lib/quorate/run/pmxcfs (deleted)");
        cluster.node("c").put("/proc/7/exe", "/usr/lib/quorate/run/pmxcfs");
        succeeds(start(cluster, run("b", "c")));
        ends(Status.DONE, "");
        assertThat(jobs("b").begun).containsExactly("before-0", "command-0", "restart-0", "after-0");
        assertThat(jobs("c").begun).containsExactly("before-0", "command-0", "after-0");
    }

    @Test
    void aShutdownThatIsScheduledWhileTheDoctorWorksKeepsTheNodeFromActing() {
        succeeds(start(cluster, reboot("b")));
        runTo(RollingStep.REBOOT);
        cluster.inspection.meanwhile = () -> cluster.node("c").put("/run/systemd/shutdown/scheduled", "MODE=reboot");
        ends(Status.PAUSED, "'c' has a shutdown pending");
        assertThat(jobs("b").begun).isEmpty();
    }

    @Test
    void theConditionsAreCheckedAgainAfterALongWaitForTheLock() throws IOException {
        cluster = RollingScenarios.THREE.copy();
        succeeds(start(cluster, reboot("b")));
        runTo(RollingStep.REBOOT);
        Path lock = EtcPve.PRIVATE.resolve("lock/rolling");
        cluster.node("a").files.createDirectory(lock);
        cluster.after(Duration.ofSeconds(50), () -> {
            cluster.inspection.faults.add("link 1 is down");
            assertThatCode(() -> cluster.node("a").files.delete(lock)).doesNotThrowAnyException();
        });
        ends(Status.PAUSED, "link 1 is down");
        assertThat(jobs("b").begun).isEmpty();
    }

    @Test
    void aServiceThatFailsOnTheUpgradedNodePausesAlthoughItRunsElsewhere() {
        succeeds(start(cluster, reboot("a")));
        runTo(RollingStep.RETURN);
        ManagerStatus status = ha();
        status.services.values().forEach(entry -> {
            entry.maintenanceNode = null;
            entry.failedNodes = List.of("a");
        });
        write(PveStore.MANAGER_STATUS, ManagerStatusJson.format(status));
        ends(Status.PAUSED, "vm:500 has failed on node 'a'");
    }

    @Test
    void aScheduledRebootOfAnotherNodeIsRefused() {
        cluster.node("c").put("/run/systemd/shutdown/scheduled", "MODE=reboot");
        refused(start(cluster, reboot("b")), "'c' has a shutdown pending");
    }

    @Test
    void votesThatCannotBeSparedAreRefused() {
        cluster.node("c").switchOff();
        refused(start(cluster, reboot("b")), "'c' is not a member");
        cluster = RollingScenarios.TWO.copy();
        refused(start(cluster, reboot()), "1 of the 2 votes");
        cluster = RollingScenarios.WITH_QDEVICE.copy();
        cluster.isQnetdUp = false;
        cluster.formRings();
        refused(start(cluster, reboot()), "pvecm qdevice status");
        cluster = after(withMachine(RollingScenarios.TWO, "c", "c", 3), add("c", "votes", "3"));
        refused(start(cluster, reboot()), "without node 'c'");
        succeeds(start(cluster, reboot("a", "b")));
        ends(Status.DONE, "");
    }

    @Test
    void twoNodeCanSpareANode() {
        cluster = RollingScenarios.TWO.copy();
        write(
                "corosync.conf",
                cluster.node("a")
                        .files
                        .content(EtcPve.COROSYNC_CONF)
                        .replace("quorum {", "quorum {\n  two_node: 1")
                        .replace("config_version: ", "config_version: 1"));
        cluster = cluster.copy();
        succeeds(start(cluster, reboot()));
        ends(Status.DONE, "");
    }

    @Test
    void aNodeActsOnlyAfterTheHandoverDelayOfTheQdevice() {
        cluster = RollingScenarios.WITH_QDEVICE.copy();
        succeeds(start(cluster, reboot()));
        runTo(RollingStep.REBOOT);
        long beganMs = state().position().sinceMs();
        runUntil(cluster, jobs("b")::isRunning);
        assertThat(cluster.now().toEpochMilli() - beganMs).isGreaterThan(24_000);
    }

    @Test
    void unmanagedGuestsNeedConsentToAReboot() {
        cluster.node("b").containers.add("200");
        cluster.node("b").put("/run/qemu-server/100.pid", "77\n");
        cluster.node("b").put("/proc/77/cmdline", "kvm\0-pidfile\0/var/run/qemu-server/100.pid\0");
        refused(start(cluster, reboot()), "runs vm:100, which HA does not manage");
        refused(start(cluster, reboot()), "runs ct:200");
        succeeds(start(cluster, new RollingPlan(List.of("b"), List.of(), true, "", "", true, false, 600)));
        ends(Status.DONE, "");
    }

    @Test
    void aLockspaceMustBeGoneAfterTheHook() {
        cluster.node("b").put("/sys/kernel/dlm/gfs/id", "");
        refused(start(cluster, reboot()), "dlm lockspace gfs");
        succeeds(start(cluster, run()));
        ends(Status.PAUSED, "dlm lockspace gfs");
        assertThat(jobs("b").begun).containsExactly("before-0");
    }

    @Test
    void noServiceMovesToANodeOnWhichItCannotStart() {
        cluster.inspection.broken.add("b");
        refused(start(cluster, reboot()), "vm:500 may not start on node 'b'");
        cluster.inspection.broken.clear();
        succeeds(start(cluster, reboot("a")));
        cluster.inspection.broken.add("a");
        ends(Status.PAUSED, "vm:500 may not start on node 'a'");
        assertThat(ha().servicesOn("b")).containsKey("vm:500");
        abort();
        cluster.inspection.broken.add("c");
        succeeds(start(cluster, rebootWithoutPreflight("b")));
        ends(Status.DONE, "");
    }

    @Test
    void aServiceThatFailsOnItsNewNodePauses() {
        succeeds(start(cluster, reboot("a")));
        runUntil(cluster, () -> ha().servicesOn("a").isEmpty());
        write(PveStore.MANAGER_STATUS, ManagerStatusJson.format(ha()).replace("started", "error"));
        ends(Status.PAUSED, "vm:500 has failed");
        assertThat(jobs("a").begun).isEmpty();
    }

    @Test
    void theLossOfAnotherNodeRightBeforeTheRebootPauses() {
        cluster = RollingScenarios.THREE.copy();
        succeeds(start(cluster, reboot()));
        runTo(RollingStep.REBOOT);
        cluster.node("c").units.stop("corosync");
        ends(Status.PAUSED, "'c' is not a member");
        succeeds(cluster.node("c").units.startCorosync(false));
        completesAfter(Resumption.DEFAULT);
    }

    @Test
    void aNodeThatIsNotVerifiedKeepsTheNextFromStarting() {
        succeeds(start(cluster, reboot()));
        runTo(RollingStep.VERIFY);
        cluster.inspection.faults.add("link 1 is down");
        ends(Status.PAUSED, "link 1 is down");
        refused(resume(cluster, Resumption.SKIP), "apply only to a job");
        assertThat(jobs("c").begun).isEmpty();
    }

    @Test
    void theOthersPauseForANodeThatDoesNotReturnAndItsLateReturnAdvancesNothing() {
        jobs("b").bootTime = Duration.ofMinutes(15);
        succeeds(start(cluster, reboot()));
        ends(Status.PAUSED, "'b' does not report");
        runUntil(cluster, () -> cluster.node("b").isOn);
        cluster.idle();
        assertThat(state().step()).isEqualTo(RollingStep.REBOOT);
        completesAfter(Resumption.DEFAULT);
        assertThat(jobs("b").begun).containsExactly("reboot-0");
    }

    @Test
    void aSlowCommandIsNeitherKilledNorRepeated() {
        jobs("b").commandTime = Duration.ofMinutes(15);
        succeeds(start(cluster, run("b")));
        ends(Status.PAUSED, "has not finished within 600 s");
        completesAfter(Resumption.DEFAULT);
        assertThat(jobs("b").begun).containsExactly("before-0", "command-0", "after-0");
    }

    @Test
    void aCommandThatIsKilledDuringAPauseIsReportedWithoutAResume() {
        jobs("b").commandTime = Duration.ofMinutes(15);
        succeeds(start(cluster, run("b")));
        ends(Status.PAUSED, "started as quorate-rolling.service");
        jobs("b").kill();
        runUntil(cluster, () -> state().status() == Status.JOB_LOST);
        completesAfter(Resumption.SKIP);
    }

    @Test
    void aFailedHookShowsItsOutputAndIsRepeatedByResume() {
        jobs("b").failing.add("before-0");
        succeeds(start(cluster, run("b")));
        ends(Status.JOB_FAILED, "exit status 3");
        assertThat(state().output()).isEqualTo("output of before-0");
        completesAfter(Resumption.DEFAULT);
        assertThat(jobs("b").begun).containsExactly("before-0", "before-1", "command-0", "after-0");
    }

    @Test
    void anInterruptedCommandWaitsForTheOperatorsDecision() {
        succeeds(start(cluster, run("b")));
        runUntil(cluster, () -> jobs("b").begun.contains("command-0"));
        cluster.node("b").cutPower(FakeNode.BOOT_TIME);
        ends(Status.JOB_LOST, "outcome is unknown");
        refused(resume(cluster, Resumption.DEFAULT), "--retry or --skip");
        completesAfter(Resumption.SKIP);
        assertThat(jobs("b").begun).containsExactly("before-0", "command-0", "after-0");
    }

    @Test
    void theJobOfAnAbortedOperationKeepsANewOneFromActing() {
        jobs("b").commandTime = Duration.ofMinutes(9);
        succeeds(start(cluster, run("b")));
        runUntil(cluster, () -> jobs("b").begun.contains("command-0"));
        abort();
        refused(start(cluster, reboot("c")), "'b' has a shutdown pending, or is running");
        // This operator had the plan on the screen all the time.
        succeeds(cluster.node("a")
                .run((host, console) -> new RollingOperation(host, console)
                        .start(new RollingOperation.Preview(
                                reboot("c"), RollingDetails.NONE, Map.of(), List.of(), List.of()))));
        ends(Status.PAUSED, "'b' has a shutdown pending, or is running");
    }

    @Test
    void aRestoredStateFilePauses() {
        cluster = RollingScenarios.THREE.copy();
        succeeds(start(cluster, reboot()));
        runTo(RollingStep.REBOOT);
        String backup = cluster.node("a").files.content(RollingFile.PATH);
        abort();
        cluster.advance(Duration.ofSeconds(2));
        write(RollingFile.NAME, backup);
        ends(Status.PAUSED, "as after a restore");
        assertThat(jobs("b").begun).isEmpty();
        completesAfter(Resumption.DEFAULT);
    }

    @Test
    void anUnreadableStateFileIsRemovedByAbort() {
        for (String text : List.of("{", "{\"format\": 1}", "{\"format\": 2}")) {
            write(RollingFile.NAME, text);
            refused(start(cluster, reboot()), "'quorate rolling abort' removes it");
            abort();
        }
        succeeds(start(cluster, reboot()));
    }

    @Test
    void aShutdownOfTheClusterKeepsTheNodeFromActing() {
        succeeds(start(cluster, reboot()));
        runTo(RollingStep.REBOOT);
        String boot = cluster.node("b").files.content(BootId.FILE).strip();
        write(
                "ha/shutdown",
                new ShutdownOrder(cluster.now().getEpochSecond(), 120, 0, new TreeMap<>(Map.of("b", boot))).format());
        ends(Status.PAUSED, "the shutdown of the whole cluster");
        assertThat(jobs("b").begun).isEmpty();
    }

    @Test
    void clusterChangesAndARollingOperationRefuseEachOther() {
        cluster = withMachine(cluster, "d", "d", 4);
        write("priv/joining", "d 1 root@pam x\n");
        refused(start(cluster, reboot()), "a node is joining");
        write("priv/joining", "");
        succeeds(start(cluster, reboot()));
        runTo(RollingStep.REBOOT);
        succeeds(cluster.node("b").run((host, console) -> new RollingOperation(host, console).pause()));
        refused(start(cluster, reboot()), "a rolling reboot is paused");
        for (OperationScenario.Operation change : List.of(
                add("d"),
                OperationScenarios.delnode("c"),
                OperationScenarios.rename("b", "x"),
                OperationScenarios.rotateAuthkey("a"),
                OperationScenarios.rotateCa(),
                OperationScenarios.address(links -> links.remove(1)),
                OperationScenarios.on("c", (host, console) -> new ClusterLeave(host).run(true, console)))) {
            refused(change.run(cluster), "a rolling reboot is paused");
        }
        abort();
        succeeds(add("d").run(cluster));
    }
}
