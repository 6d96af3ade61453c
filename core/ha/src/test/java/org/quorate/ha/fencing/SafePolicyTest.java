package org.quorate.ha.fencing;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.quorate.ha.HaPolicy;
import org.quorate.ha.config.RequestedState;
import org.quorate.ha.config.SectionFile;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.fake.FakeCluster;
import org.quorate.ha.fake.FakeNode;
import org.quorate.ha.lrm.ExitReason;
import org.quorate.ha.status.Disarm;
import org.quorate.ha.status.FenceWait;
import org.quorate.ha.status.LrmMode;
import org.quorate.ha.status.QuorumRelaxation;
import org.quorate.ha.status.ServiceState;
import org.quorate.ha.store.PveStore;

class SafePolicyTest {
    private static final String VM = "vm:100";
    private static final String UNIT = "systemd:web.service";

    private FakeCluster cluster = FakeCluster.safe(3);

    @AfterEach
    void nothingRanTwice() {
        assertThat(cluster.doubleRuns).as("%s", cluster.log).isEmpty();
    }

    private void runGuestOn(String node) {
        cluster.add(VM, node);
        cluster.run(40);
        assertThat(cluster.runningOn(VM)).containsExactly(node);
    }

    private int awaitAwayFrom(String sid, String node) {
        return cluster.runUntil(() -> cluster.runningOn(sid).stream().anyMatch(other -> !other.equals(node)));
    }

    private void assertWaits(String node, FenceWait wait) {
        cluster.run(400);
        assertThat(requireNonNull(cluster.status().fencing).waiting()).isEqualTo(Map.of(node, wait));
    }

    @Test
    void aGuardedNodeThatIsCutOffIsResetAndItsGuestRecovered() {
        runGuestOn("n3");
        cluster.node("n3").connected = false;
        assertThat(awaitAwayFrom(VM, "n3")).isBetween(110, 140);
        assertThat(cluster.node("n3").resets).isOne();
    }

    @Test
    void theGuestOfALostMasterIsRecoveredAsSoonAsWithProxmox() {
        runGuestOn("n1");
        assertThat(cluster.status().masterNode).isEqualTo("n1");
        cluster.node("n1").powerOff();
        assertThat(awaitAwayFrom(VM, "n1")).isBetween(170, 210);
    }

    private void addRunningGuestAndCutOffItsNode() {
        cluster.add("vm:200", "n1");
        cluster.run(30);
        cluster.node("n3").running.add(VM);
        cluster.add(VM, "n3");
        cluster.node("n3").connected = false;
    }

    @Test
    void proxmoxRunsTheGuestOfAnUnguardedNodeTwice() {
        cluster = new FakeCluster(Collections.nCopies(3, HaPolicy.PROXMOX));
        addRunningGuestAndCutOffItsNode();
        cluster.run(200);
        assertThat(cluster.doubleRuns).containsExactly(VM);
        cluster.doubleRuns.clear();
    }

    @Test
    void anUnguardedNodeIsRecoveredOnlyAfterConfirmation() {
        addRunningGuestAndCutOffItsNode();
        assertWaits("n3", FenceWait.UNGUARDED);
        cluster.node("n3").powerOff();
        cluster.confirmOff("n3");
        assertThat(awaitAwayFrom(VM, "n3")).isLessThan(30);

        cluster.node("n3").connected = true;
        cluster.node("n3").boot();
        cluster.run(20);
        assertThat(cluster.store().readConfirmations()).isEmpty();
    }

    @Test
    void aConfirmationEndsWithTheLastResource() {
        runGuestOn("n1");
        cluster.node("n3").powerOff();
        cluster.confirmOff("n3");
        cluster.run(30);
        assertThat(cluster.store().readConfirmations()).containsOnlyKeys("n3");

        cluster.write("ha/resources.cfg", "");
        cluster.run(30);
        assertThat(cluster.store().readConfirmations()).isEmpty();
    }

    @Test
    void anUnguardedNodeThatComesBackKeepsItsGuestRunning() {
        addRunningGuestAndCutOffItsNode();
        assertWaits("n3", FenceWait.UNGUARDED);
        cluster.node("n3").connected = true;
        cluster.run(40);
        assertThat(cluster.stateOf(VM)).isEqualTo(ServiceState.STARTED);
        assertThat(cluster.runningOn(VM)).containsExactly("n3");
        assertThat(cluster.node("n3").starts).isZero();
        assertThat(cluster.node("n3").isArmed()).isTrue();
    }

    @Test
    void aReportFromBeforeTheLastBootDoesNotCoverAGuestThatWasStartedByHand() {
        runGuestOn("n3");
        FakeNode node = cluster.node("n3");
        node.powerOff();
        awaitAwayFrom(VM, "n3");
        node.running.add("vm:101");
        cluster.add("vm:101", "n3");
        assertWaits("n3", FenceWait.UNGUARDED);
    }

    @Test
    void aLockThatExpiresEarlyShortensNothing() {
        runGuestOn("n3");
        cluster.locksExpireAtOnce = true;
        cluster.node("n3").connected = false;
        assertThat(awaitAwayFrom(VM, "n3")).isGreaterThan(90);
        assertThat(cluster.log).filteredOn(line -> line.endsWith("=> master")).hasSize(1);
    }

    @Test
    void aClockThatIsSetBackLosesNoLock() {
        runGuestOn("n1");
        cluster.node("n1").wallClockOffsetSeconds = -3600;
        cluster.run(300);
        assertThat(cluster.log).noneMatch(line -> line.contains("lost lock"));
        assertThat(cluster.runningOn(VM)).containsExactly("n1");
    }

    @Test
    void aStoppedGuestOfAnIdleNodeNeedsNoWatchdog() {
        runGuestOn("n3");
        cluster.request(VM, RequestedState.STOPPED);
        cluster.run(30);
        cluster.node("n3").stop(ExitReason.RESTART);
        cluster.runUntil(() -> !cluster.node("n3").hasDaemons());
        cluster.node("n3").startDaemons();
        cluster.run(40);
        cluster.node("n3").powerOff();
        cluster.request(VM, RequestedState.STARTED);
        assertThat(awaitAwayFrom(VM, "n3")).isLessThan(150);
    }

    @Test
    void aRestartOfAllDaemonsResetsAndStopsNothing() {
        runGuestOn("n1");
        cluster.add(UNIT, "");
        cluster.run(40);
        for (String name : List.of("n1", "n2", "n3")) {
            cluster.node(name).stop(ExitReason.RESTART);
            cluster.runUntil(() -> !cluster.node(name).hasDaemons());
            cluster.node(name).startDaemons();
        }
        cluster.run(200);
        assertThat(Stream.of("n1", "n2", "n3").map(cluster::node))
                .allMatch(node -> node.resets == 0)
                .map(node -> node.starts)
                .containsExactly(1, 1, 0);
        assertThat(cluster.status().services.values()).allMatch(entry -> entry.running);
    }

    @Test
    void aNodeThatIsCutOffRightAfterAnUpgradeIsNotTakenForGuarded() {
        runGuestOn("n3");
        FakeNode node = cluster.node("n3");
        node.stop(ExitReason.RESTART);
        cluster.runUntil(() -> !node.hasDaemons());
        node.startDaemons();
        cluster.runUntil(() -> cluster.store().readLrmStatus("n3").mode() == LrmMode.ACTIVE);
        node.connected = false;
        assertWaits("n3", FenceWait.UNGUARDED);
        assertThat(cluster.runningOn(VM)).containsExactly("n3");
    }

    @Test
    void theWatchdogStaysOpenIfTheLrmCannotReportThatItClosesIt() {
        runGuestOn("n3");
        FakeNode node = cluster.node("n3");
        node.stop(ExitReason.RESTART);
        node.writesFail = true;
        cluster.run(100);
        assertThat(node.isArmed()).isTrue();
        node.writesFail = false;
        cluster.runUntil(() -> !node.hasDaemons());
        assertThat(node.isArmed()).isFalse();
        assertThat(node.resets).isZero();
    }

    @Test
    void twoNodeTakesOverAfterACleanShutdownButNotAfterACrash() {
        cluster = FakeCluster.safe(2);
        cluster.relaxation = QuorumRelaxation.TWO_NODE;
        runGuestOn("n2");
        cluster.node("n2").stop(ExitReason.SHUTDOWN);
        assertThat(awaitAwayFrom(VM, "n2")).isLessThan(120);

        cluster.node("n2").boot();
        cluster.run(30);
        cluster.node("n1").powerOff();
        assertWaits("n1", FenceWait.NO_TAKEOVER);
        assertThat(requireNonNull(cluster.status().fencing).relaxation()).isEqualTo(QuorumRelaxation.TWO_NODE);
        cluster.confirmOff("n1");
        assertThat(awaitAwayFrom(VM, "n1")).isLessThan(30);
    }

    @Test
    void twoNodeKeepsTheSurvivorsServicesRunning() {
        cluster = FakeCluster.safe(2);
        cluster.relaxation = QuorumRelaxation.TWO_NODE;
        runGuestOn("n1");
        cluster.node("n2").powerOff();
        cluster.run(400);
        assertThat(cluster.runningOn(VM)).containsExactly("n1");
        assertThat(cluster.node("n1").resets).isZero();
    }

    @Test
    void loweredVotesStartNothingUntilAllAbsentNodesAreConfirmedOff() {
        runGuestOn("n1");
        cluster.node("n2").connected = false;
        cluster.node("n3").connected = false;
        cluster.relaxation = QuorumRelaxation.LOWERED_EXPECTED_VOTES;
        cluster.runUntil(() -> cluster.node("n1").resets == 1);
        cluster.node("n1").boot();
        cluster.confirmOff("n2");
        cluster.run(300);
        assertThat(cluster.runningOn(VM)).isEmpty();
        cluster.confirmOff("n3");
        assertThat(cluster.runUntil(() -> !cluster.runningOn(VM).isEmpty())).isLessThan(30);
    }

    @Test
    void aUnitThatRunsIsAdoptedWhereItRunsAndStoppedElsewhere() {
        cluster.node("n2").running.add(UNIT);
        cluster.node("n3").running.add(UNIT);
        cluster.add(UNIT, "");
        cluster.run(60);
        assertThat(cluster.runningOn(UNIT)).containsExactly("n2");
        assertThat(Stream.of("n1", "n2", "n3").map(cluster::node))
                .allMatch(node -> node.starts == 0 && node.blocked.contains(UNIT));

        cluster.request(UNIT, RequestedState.IGNORED);
        cluster.run(20);
        assertThat(cluster.node("n1").blocked).isEmpty();
        assertThat(cluster.runningOn(UNIT)).containsExactly("n2");
    }

    @Test
    void aNewUnitWaitsForAnAbsentNode() {
        cluster.node("n3").running.add(UNIT);
        cluster.node("n3").connected = false;
        cluster.add(UNIT, "");
        cluster.run(400);
        assertThat(requireNonNull(cluster.status().fencing).unprobed()).containsExactly("n3");
        cluster.node("n3").powerOff();
        cluster.confirmOff("n3");
        cluster.run(60);
        assertThat(cluster.runningOn(UNIT)).as("it may be enabled on n3").isEmpty();

        SectionFile units = cluster.store().read(SectionFormat.UNITS);
        cluster.store().write(units.with(units.get(UNIT).orElseThrow().with("disabled-on", "n3")));
        assertThat(awaitAwayFrom(UNIT, "n3")).isLessThan(30);
    }

    @Test
    void aNewUnitDoesNotWaitForANodeThatIsOffOnPurposeUnlessItMayStartThere() {
        cluster.node("n3").powerOff();
        cluster.write(PveStore.OFF_MARKS + "/n3", "absent\n");
        cluster.add(UNIT, "");
        cluster.run(400);
        assertThat(cluster.runningOn(UNIT)).isEmpty();

        SectionFile units = cluster.store().read(SectionFormat.UNITS);
        cluster.store().write(units.with(units.get(UNIT).orElseThrow().with("disabled-on", "n3")));
        assertThat(awaitAwayFrom(UNIT, "n3")).isLessThan(30);
    }

    @Test
    void addingAUnitAgainDoesNotTurnTheMarkIntoAProof() {
        cluster.node("n3").running.add(UNIT);
        cluster.add(UNIT, "");
        cluster.run(120);
        SectionFile units = cluster.store().read(SectionFormat.UNITS);
        cluster.add(VM, "n1");
        cluster.node("n3").connected = false;
        cluster.write(PveStore.OFF_MARKS + "/n3", "absent\n");
        cluster.store().write(units.without(UNIT));
        cluster.runUntil(() -> !cluster.status().services.containsKey(UNIT));
        cluster.store().write(units.with(units.get(UNIT).orElseThrow().with("disabled-on", "n3")));
        cluster.run(400);
        assertThat(requireNonNull(cluster.status().fencing).unprobed()).containsExactly("n3");
    }

    @Test
    void theMarkOfANodeThatIsOffOnPurposeIsNoProofForFencing() {
        runGuestOn("n3");
        cluster.write(PveStore.OFF_MARKS + "/n3", "absent\n");
        cluster.node("n3").connected = false;
        assertThat(awaitAwayFrom(VM, "n3")).isGreaterThanOrEqualTo(100);
        assertThat(cluster.doubleRuns).isEmpty();
    }

    @Test
    void aNodeWithoutAWatchdogGetsNoServiceAndIsNeverMaster() {
        cluster.node("n1").hasWatchdog = false;
        runGuestOn("n3");
        assertThat(cluster.status().masterNode).isEqualTo("n2");
        cluster.node("n3").powerOff();
        awaitAwayFrom(VM, "n3");
        assertThat(cluster.runningOn(VM)).containsExactly("n2");
    }

    @Test
    void aGuestWhoseMigrationEndedUnreportedStaysOnItsTarget() {
        runGuestOn("n3");
        cluster.store().queueCommand("migrate " + VM + " n2");
        cluster.runUntil(() -> {
            cluster.node("n3").writesFail = true;
            return cluster.runningOn(VM).contains("n2");
        });
        cluster.node("n3").powerOff();
        cluster.run(200);
        assertThat(cluster.status().servicesOn("n2")).containsOnlyKeys(VM);
        assertThat(cluster.runningOn(VM)).containsExactly("n2");
    }

    @Test
    void disarmingDuringAMoveEndsAndArmingResumes() {
        runGuestOn("n3");
        cluster.store().queueCommand("relocate " + VM + " n2");
        cluster.runUntil(() -> cluster.stateOf(VM) == ServiceState.RELOCATE);
        cluster.store().queueCommand("disarm-ha freeze");
        cluster.runUntil(() -> Stream.of("n1", "n2", "n3").map(cluster::node).noneMatch(FakeNode::isArmed));
        cluster.store().queueCommand("arm-ha");
        cluster.run(60);
        assertThat(cluster.runningOn(VM)).containsExactly("n2");
        assertThat(cluster.node("n1").isArmed()).isTrue();
    }

    @Test
    void anUnmanagedGuestIsRecoveredOnceItsNodeIsConfirmedOff() {
        runGuestOn("n3");
        cluster.node("n3").stop(ExitReason.REBOOT);
        cluster.run(400);
        assertThat(cluster.stateOf(VM)).isEqualTo(ServiceState.FREEZE);
        cluster.confirmOff("n3");
        assertThat(awaitAwayFrom(VM, "n3")).isLessThan(40);
    }

    @Test
    void eitherKindOfMasterRecoversTheGuestOfTheOtherKindOfLrm() {
        for (List<HaPolicy> policies : List.of(
                List.of(HaPolicy.SAFE, HaPolicy.PROXMOX, HaPolicy.PROXMOX),
                List.of(HaPolicy.PROXMOX, HaPolicy.SAFE, HaPolicy.SAFE))) {
            cluster = new FakeCluster(policies);
            runGuestOn("n3");
            assertThat(cluster.status().masterNode).isEqualTo("n1");
            cluster.node("n3").connected = false;
            assertThat(awaitAwayFrom(VM, "n3")).isBetween(110, 150);
            nothingRanTwice();
        }
    }

    @Test
    void aSideOfTwoNodeDoesNotPlaceAUnitThatTheOtherSideMayPlaceToo() {
        cluster = FakeCluster.safe(2);
        cluster.relaxation = QuorumRelaxation.TWO_NODE;
        cluster.add(UNIT, "");
        cluster.runUntil(() -> Stream.of("n1", "n2")
                .map(node -> cluster.store().readLrmStatus(node).guard())
                .allMatch(guard -> guard != null && !guard.probes().isEmpty()));
        cluster.node("n2").connected = false;
        cluster.run(300);
        assertThat(cluster.stateOf(UNIT)).isEqualTo(ServiceState.REQUEST_START);
    }

    private void disarm(String mode) {
        cluster.store().queueCommand("disarm-ha " + mode);
        cluster.runUntil(() -> new Disarm(mode, true).equals(cluster.status().disarm));
        assertThat(Stream.of("n1", "n2", "n3").map(cluster::node)).noneMatch(FakeNode::isArmed);
    }

    @Test
    void aRestartWhileDisarmedEndsWithoutArming() {
        runGuestOn("n3");
        disarm("ignore");
        cluster.node("n3").stop(ExitReason.RESTART);
        assertThat(cluster.runUntil(() -> !cluster.node("n3").hasDaemons())).isLessThan(20);
        assertThat(cluster.node("n3").isArmed()).isFalse();
    }

    @Test
    void disarmingEndsDuringAFencing() {
        runGuestOn("n3");
        cluster.node("n3").powerOff();
        cluster.runUntil(() -> cluster.stateOf(VM) == ServiceState.FENCE);
        disarm("freeze");
    }

    @Test
    void disarmingReleasesANodeThatIsStuckInMaintenance() {
        cluster.write(SectionFormat.RULES.path(), "node-affinity: pin\n\tnodes n3\n\tresources vm:100\n\tstrict\n");
        runGuestOn("n3");
        cluster.store().queueCommand("enable-node-maintenance n3");
        cluster.run(40);
        disarm("ignore");
    }

    @Test
    void aNodeThatLosesQuorumWhileItShutsDownIsNotReset() {
        runGuestOn("n3");
        cluster.node("n3").stop(ExitReason.SHUTDOWN);
        cluster.node("n3").connected = false;
        cluster.runUntil(() -> !cluster.node("n3").hasDaemons());
        assertThat(cluster.node("n3").resets).isZero();
    }

    @Test
    void aShutdownRightAfterAMigrationIsNoFailedStop() {
        runGuestOn("n3");
        cluster.store().queueCommand("migrate " + VM + " n2");
        cluster.runUntil(() -> cluster.runningOn(VM).contains("n2"));
        cluster.node("n3").stop(ExitReason.SHUTDOWN);
        cluster.runUntil(() -> !cluster.node("n3").hasDaemons());
        assertThat(cluster.log).anyMatch(line -> line.endsWith("n3 The LRM has closed its watchdog."));
    }

    @Test
    void anLrmThatIsStartedAfterACrashDoesNotCancelTheTakeover() {
        runGuestOn("n3");
        cluster.node("n3").killDaemons();
        cluster.node("n3").startDaemons();
        assertThat(awaitAwayFrom(VM, "n3")).isLessThan(150);
    }

    @Test
    void aDamagedFileOfConfirmationsBlocksNoRecovery() {
        runGuestOn("n3");
        cluster.write(PveStore.CONFIRMATIONS, "{");
        cluster.node("n3").powerOff();
        assertThat(awaitAwayFrom(VM, "n3")).isLessThan(150);
    }

    @Test
    void aShutdownThatBeginsWithoutTheLockStillMovesTheServicesFirst() {
        cluster.write("datacenter.cfg", "ha: shutdown_policy=migrate\n");
        runGuestOn("n3");
        FakeNode node = cluster.node("n3");
        node.connected = false;
        cluster.run(15);
        node.connected = true;
        node.stop(ExitReason.SHUTDOWN);
        cluster.runUntil(() -> !node.hasDaemons());
        assertThat(cluster.runningOn(VM)).hasSize(1).doesNotContain("n3");
    }

    @Test
    void unmanagedServicesLeaveANodeThatRebootsIntoMaintenance() {
        runGuestOn("n3");
        FakeNode node = cluster.node("n3");
        cluster.store().queueCommand("enable-node-maintenance n3");
        node.stop(ExitReason.REBOOT);
        cluster.runUntil(() -> !node.hasDaemons());
        assertThat(cluster.stateOf(VM)).isEqualTo(ServiceState.FREEZE);
        cluster.run(30);
        // The master has the request, but the node's first report is overwritten before the master reads it.
        node.boot();
        assertThat(awaitAwayFrom(VM, "n3")).isLessThan(90);
    }

    @Test
    void anUnguardedLrmOfProxmoxIsNotRecoveredEither() {
        cluster = new FakeCluster(List.of(HaPolicy.SAFE, HaPolicy.SAFE, HaPolicy.PROXMOX));
        addRunningGuestAndCutOffItsNode();
        assertWaits("n3", FenceWait.UNGUARDED);
    }
}
