package org.quorate.ha.crm;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.ha.config.FenceDevice;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.fake.FakeCluster;
import org.quorate.ha.spi.GuardLink;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.HaEvent;
import org.quorate.ha.spi.Machine;
import org.quorate.ha.spi.Machine.PowerOutcome;
import org.quorate.ha.status.FenceDeviceState;
import org.quorate.ha.status.FenceWait;
import org.quorate.ha.status.QuorumRelaxation;
import org.quorate.ha.status.ServiceState;
import org.quorate.ha.store.PveStore;

/** Uses two_node, where only a fence device is a proof. The first master is n1. */
class PowerFencingTest {
    private static final String VM = "vm:100";
    private static final int AGENT_SECONDS = 600;
    private static final PowerOutcome SILENT = new PowerOutcome("no answer");
    private static final String BMC = "node: n2\n\tagent fence_ipmilan\n\tparams ip=bmc\n\n";
    private static final String LEFT = "device: n2.left\n\tagent fence_apc\n\twith right\n\n";
    private static final String RIGHT = "device: n2.right\n\tagent fence_apc\n\n";

    private final FakeCluster cluster = FakeCluster.safe(2);
    private final Map<String, Crm> crms = new TreeMap<>();

    /** What a device answers whatever it is asked, by its id. */
    private final Map<String, PowerOutcome> stuck = new HashMap<>();

    private final List<String> switched = new ArrayList<>();
    private boolean reachesOwnDevice = true;
    private boolean isSwitching;
    private int queries;

    private final class Agents implements Machine {
        private final String node;

        Agents(String node) {
            this.node = node;
        }

        @Override
        public String bootId() {
            return cluster.node(node).bootId();
        }

        @Override
        public Supplier<Optional<PowerOutcome>> switchOff(FenceDevice device) {
            assertThat(cluster.status().switchingOff).containsKey(device.node());
            switched.add(device.id());
            Supplier<Optional<PowerOutcome>> outcome = queryPower(device);
            return () -> isSwitching ? Optional.empty() : outcome.get();
        }

        @Override
        public long switchOffMillis(FenceDevice device) {
            return AGENT_SECONDS * 1000L;
        }

        @Override
        public Supplier<Optional<PowerOutcome>> queryPower(FenceDevice device) {
            queries++;
            PowerOutcome outcome = device.node().equals(node) && !reachesOwnDevice
                    ? SILENT
                    : stuck.getOrDefault(
                            device.id(), switched.contains(device.id()) ? PowerOutcome.OFF : PowerOutcome.ON);
            return () -> Optional.of(outcome);
        }
    }

    @AfterEach
    void everyCommandWasUnderstood() {
        assertThat(cluster.log).noneMatch(line -> line.contains("fence-device-state"));
    }

    private void start(String home, String devices) {
        cluster.relaxation = QuorumRelaxation.TWO_NODE;
        for (String node : List.of("n1", "n2")) {
            cluster.node(node).dropCrm();
            startCrm(node);
        }
        configure(devices);
        cluster.add(VM, home);
        run(60);
        assertThat(cluster.runningOn(VM)).containsExactly(home);
    }

    private void startCrm(String node) {
        HaEnvironment env = cluster.node(node).environment(GuardLink.NONE);
        crms.put(
                node,
                new Crm(new HaEnvironment(
                        env.policy(),
                        env.view(),
                        env.store(),
                        env.locks(),
                        env.watchdog(),
                        env.clock(),
                        env.log(),
                        env.random(),
                        env.guard(),
                        new Agents(node))));
    }

    private void replaceMaster() {
        requireNonNull(crms.get("n1")).requestExit();
        masterRound();
        startCrm("n1");
        run(10);
    }

    private void configure(String devices) {
        cluster.write(SectionFormat.FENCE_DEVICES.path(), devices);
    }

    private void run(int seconds) {
        for (int passed = 0; passed < seconds; passed += 5) {
            crms.values().forEach(Crm::round);
            cluster.run(5);
        }
    }

    private void lose(String node) {
        crms.remove(node);
        cluster.node(node).powerOff();
    }

    private FenceDeviceState stateOf(String id) {
        return requireNonNull(
                cluster.status().fenceDevices.ofNode(FenceDevice.nodeOf(id)).get(id));
    }

    private void assertRecoveredOn(String node) {
        run(400);
        assertThat(cluster.runningOn(VM)).as("%s", cluster.log).containsExactly(node);
    }

    private void assertWaits() {
        run(400);
        assertThat(cluster.stateOf(VM)).isEqualTo(ServiceState.FENCE);
    }

    private void confirmOffWhileTheAgentRuns() {
        start("n2", BMC);
        isSwitching = true;
        lose("n2");
        assertWaits();
        assertThat(switched).containsExactly("n2");
        cluster.store().confirmOff("n2", "root@pam", "n1", cluster.node("n1").bootId(), List.of("n1"));
        assertRecoveredOn("n1");
    }

    private void assertLateAnswerConfirmsNothing(int poweredOffEvents) {
        isSwitching = false;
        run(60);
        assertThat(cluster.events)
                .filteredOn(event -> event.kind() == HaEvent.Kind.POWERED_OFF)
                .hasSize(poweredOffEvents);
        assertThat(cluster.log).noneMatch(line -> line.contains("reports that node 'n2' is off"));
    }

    @Test
    void aLateAnswerIsReportedOnceAndKeepsTheOperatorsConfirmation() {
        confirmOffWhileTheAgentRuns();
        assertLateAnswerConfirmsNothing(1);
    }

    @Test
    void aLateAnswerDoesNotConfirmANodeThatIsBack() {
        confirmOffWhileTheAgentRuns();
        switched.clear();
        cluster.node("n2").boot();
        run(60);
        assertLateAnswerConfirmsNothing(1);
    }

    /** Leaves the late answer as the only proof, as it is after a lease has expired. */
    private void answerLate() {
        cluster.node("n1").delete(PveStore.CONFIRMATIONS);
        isSwitching = false;
    }

    private void masterRound() {
        requireNonNull(crms.get("n1")).round();
    }

    @Test
    void aLateAnswerDoesNotWaitForTheLockAndIsConfirmedWhenThatIsFree() {
        confirmOffWhileTheAgentRuns();
        answerLate();
        long before = cluster.node("n1").monotonicMillis();
        cluster.store().locked(this::masterRound);
        assertThat(cluster.node("n1").monotonicMillis()).isEqualTo(before);
        assertThat(cluster.store().readConfirmations()).isEmpty();

        masterRound();
        assertThat(cluster.store().readConfirmations()).containsOnlyKeys("n2");
        assertThat(cluster.events)
                .filteredOn(event -> event.kind() == HaEvent.Kind.POWERED_OFF)
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLateAnswerDoesNotConfirmANodeThatWasBackDuringAFailedRound(boolean wasBack) {
        confirmOffWhileTheAgentRuns();
        if (wasBack) {
            cluster.node("n2").boot();
        }
        cluster.node("n1").unreadable.add(SectionFormat.RULES.path());
        masterRound();
        assertThat(cluster.log).anyMatch(line -> line.contains("got unexpected error"));
        cluster.node("n1").unreadable.clear();
        cluster.node("n2").powerOff();

        answerLate();
        masterRound();
        assertThat(cluster.store().readConfirmations()).hasSize(wasBack ? 0 : 1);
    }

    @Test
    void aNodeThatIsBackGetsNoServiceUntilItsAgentHasEnded() {
        stuck.put("n2", PowerOutcome.ON);
        confirmOffWhileTheAgentRuns();
        cluster.write(SectionFormat.RULES.path(), "node-affinity: home\n\tnodes n2\n\tresources " + VM + "\n");
        cluster.node("n2").boot();
        assertRecoveredOn("n1");
        cluster.store().queueCommand("migrate " + VM + " n2");
        assertRecoveredOn("n1");
        assertThat(cluster.log).anyMatch(line -> line.contains("a fence agent is still switching the node off"));
        isSwitching = false;
        assertRecoveredOn("n2");
    }

    /** The second change of master must neither forget the agent nor begin its time again. */
    @Test
    void aNewMasterMovesNoServiceToANodeUntilTheAgentOfItsPredecessorHasEnded() {
        stuck.put("n2", PowerOutcome.ON);
        confirmOffWhileTheAgentRuns();
        cluster.write(SectionFormat.RULES.path(), "node-affinity: home\n\tnodes n2\n\tresources " + VM + "\n");
        replaceMaster();
        cluster.node("n2").boot();
        run(AGENT_SECONDS / 2);
        replaceMaster();
        run(AGENT_SECONDS / 2 - 60);
        assertThat(cluster.runningOn(VM)).containsExactly("n1");

        run(180);
        assertThat(cluster.runningOn(VM)).containsExactly("n2");
        assertThat(cluster.status().switchingOff).isEmpty();
    }

    @Test
    void aNewMasterGivesNoServiceBackUntilTheAgentOfItsPredecessorHasEnded() {
        stuck.put("n2", PowerOutcome.ON);
        start("n2", BMC);
        isSwitching = true;
        lose("n2");
        assertWaits();
        cluster.node("n2").boot();
        cluster.node("n2").isLrmStalled = true;
        replaceMaster();
        assertWaits();
        assertThat(cluster.status().fencing)
                .isNotNull()
                .satisfies(report -> assertThat(report.waiting()).containsEntry("n2", FenceWait.POWER));

        run(200);
        assertThat(cluster.log).anyMatch(line -> line.contains("is back before it could be fenced"));
        assertThat(switched).containsExactly("n2");
    }

    @Test
    void aNewMasterDoesNotWaitForAnAgentThatHasAnswered() {
        start("n2", BMC);
        lose("n2");
        assertRecoveredOn("n1");
        replaceMaster();
        cluster.node("n2").boot();
        run(60);
        cluster.store().queueCommand("migrate " + VM + " n2");
        assertRecoveredOn("n2");
    }

    @Test
    void aLateAnswerOfAChangedDeviceIsNotBelieved() {
        confirmOffWhileTheAgentRuns();
        configure(BMC.replace("ip=bmc", "ip=other"));
        assertLateAnswerConfirmsNothing(0);
    }

    @Test
    void aDeviceThatAlwaysSaysOffIsNeitherUsedNorBelieved() {
        stuck.put("n2", PowerOutcome.OFF);
        start("n2", BMC);
        assertThat(stateOf("n2")).isEqualTo(FenceDeviceState.REPORTS_OFF);
        lose("n2");
        assertWaits();
        assertThat(switched).isEmpty();
    }

    @Test
    void aTestHoldsForAnotherPasswordButNotForAnotherAddress() {
        start("n2", BMC);
        lose("n2");
        configure(BMC.replace("ip=bmc", "ip=bmc password=new"));
        run(5);
        assertThat(stateOf("n2")).isEqualTo(FenceDeviceState.TESTED);
        configure(BMC.replace("ip=bmc", "ip=other"));
        assertWaits();
        assertThat(switched).isEmpty();
    }

    @Test
    void aDeviceThatHasMissedATestIsStillUsed() {
        start("n2", BMC);
        stuck.put("n2", SILENT);
        run(600);
        assertThat(stateOf("n2")).isEqualTo(FenceDeviceState.UNREACHABLE);
        lose("n2");
        stuck.clear();
        assertRecoveredOn("n1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theAnswerOffEndsTheTrustOnlyIfTheNodeOutlivesIt(boolean outlives) {
        start("n2", BMC);
        stuck.put("n2", PowerOutcome.OFF);
        cluster.runUntil(() -> {
            crms.values().forEach(Crm::round);
            return queries > 1;
        });
        crms.values().forEach(Crm::round);
        run(outlives ? 30 : 0);
        lose("n2");
        run(400);
        assertThat(cluster.stateOf(VM)).isEqualTo(outlives ? ServiceState.FENCE : ServiceState.STARTED);
    }

    @Test
    void anUnsuitableAgentLosesTheTrustThatAnEarlierReleaseGaveIt() {
        start("n2", BMC);
        lose("n2");
        stuck.put("n2", new PowerOutcome("it needs unfencing", true));
        assertWaits();
        assertThat(stateOf("n2")).isEqualTo(FenceDeviceState.UNSUITABLE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLostMasterIsFencedWhetherOrNotItCouldReachItsOwnDevice(boolean couldReach) {
        reachesOwnDevice = couldReach;
        start("n1", BMC.replace("n2", "n1"));
        run(700);
        assertThat(stateOf("n1")).isEqualTo(couldReach ? FenceDeviceState.TESTED : FenceDeviceState.TESTED_BY_PEER);
        lose("n1");
        assertRecoveredOn("n2");
        assertThat(switched).containsExactly("n1");
    }

    @Test
    void theOutletsStandInForABmcThatDiedWithItsNode() {
        start("n2", LEFT + RIGHT + BMC);
        lose("n2");
        stuck.put("n2", SILENT);
        assertRecoveredOn("n1");
        assertThat(switched).containsExactly("n2", "n2.left", "n2.right");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCopiedSectionIsNotUsedUntilItIsCorrected(boolean isCorrected) {
        String copy = BMC.replace("n2", "n1");
        start("n2", BMC + copy);
        assertThat(stateOf("n2")).isEqualTo(FenceDeviceState.DUPLICATE);
        configure(BMC + (isCorrected ? copy.replace("bmc", "other") : copy));
        run(30);
        lose("n2");
        run(400);
        assertThat(switched).isEqualTo(isCorrected ? List.of("n2") : List.of());
    }

    @Test
    void theSectionOfAFormerMemberIsNoRival() {
        start("n2", BMC + BMC.replace("n2", "gone"));
        assertThat(stateOf("n2")).isEqualTo(FenceDeviceState.TESTED);
    }

    @Test
    void aDeviceWhosePartnerWasNeverReadableIsNotUsed() {
        start("n2", LEFT.replace("with", "wiht") + RIGHT);
        lose("n2");
        assertWaits();
        assertThat(switched).isEmpty();
    }

    @Test
    void halfOfAPairProvesNothing() {
        start("n2", RIGHT + LEFT);
        lose("n2");
        stuck.put("n2.left", SILENT);
        assertWaits();
        stuck.clear();
        assertRecoveredOn("n1");
    }

    @Test
    void aDeviceWhosePartnerIsGoneIsNotUsed() {
        start("n2", LEFT + RIGHT);
        configure(LEFT);
        lose("n2");
        assertWaits();
        assertThat(stateOf("n2.left")).isEqualTo(FenceDeviceState.INCOMPLETE);
        assertThat(switched).isEmpty();
    }

    @Test
    void aCopiedOutletIsNotUsedIfOnlyAThirdOneNamesBoth() {
        String right = "device: n2.right\n\tagent fence_apc\n\tparams plug=2\n\n";
        start("n2", LEFT.replace("right", "right,rear") + right + right.replace("right", "rear"));
        lose("n2");
        assertWaits();
        assertThat(switched).isEmpty();
    }

    @Test
    void aLateResultOfAPeerDoesNotOverruleTheAnswerOff() {
        stuck.put("n1", PowerOutcome.OFF);
        start("n1", BMC.replace("n2", "n1"));
        run(20);
        FenceDevice device = requireNonNull(
                        cluster.store().readFenceTopologies().get("n1"))
                .devices()
                .getFirst();
        cluster.store().queueCommand("fence-device-state n1 " + device.fingerprint() + " tested_by_peer");
        run(5);
        assertThat(stateOf("n1")).isEqualTo(FenceDeviceState.REPORTS_OFF);
    }
}
