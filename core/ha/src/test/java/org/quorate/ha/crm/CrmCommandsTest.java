package org.quorate.ha.crm;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.ha.config.DatacenterConfig;
import org.quorate.ha.fake.FakeCluster;
import org.quorate.ha.fake.FakeNode;
import org.quorate.ha.lrm.ExitReason;
import org.quorate.ha.spi.Load;
import org.quorate.ha.spi.LoadFigures;
import org.quorate.ha.status.Disarm;
import org.quorate.ha.status.MoveCommand;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.NotUnderstood;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;
import org.quorate.ha.store.PveStore;

/** What the daemons make of the commands of Proxmox VE 9.3, under the safe policy. The master is n1, and the guests begin on n2. */
final class CrmCommandsTest {
    private static final String VM = "vm:100";
    private static final String CT = "ct:200";

    private final FakeCluster cluster = FakeCluster.safe(3);
    private final FakeNode source = cluster.node("n2");

    @BeforeEach
    void startGuests() {
        cluster.add(VM, "n2");
        cluster.add(CT, "n2");
        cluster.run(60);
    }

    @AfterEach
    void nothingRanTwice() {
        assertThat(cluster.doubleRuns).as("%s", cluster.log).isEmpty();
    }

    private void command(String... lines) {
        cluster.write(PveStore.COMMANDS, String.join("\n", lines) + "\n");
        cluster.run(60);
    }

    private static String migration(Map<String, String> options) {
        return new MoveCommand("migrate", VM, "n3", options).line();
    }

    private ServiceEntry entry(String sid) {
        return requireNonNull(cluster.status().services.get(sid));
    }

    private List<String> notUnderstood() {
        return cluster.status().notUnderstood.stream().map(NotUnderstood::text).toList();
    }

    @Test
    void eachPartnerMigratesWithTheOptionsOfItsType() {
        cluster.write("ha/rules.cfg", "resource-affinity: app\n\taffinity positive\n\tresources ct:200,vm:100\n");
        Map<String, String> options = Map.of(MoveCommand.CONNTRACK, "1", MoveCommand.SKIP_CONFIG_CHECK, "1");
        command(migration(options));
        assertThat(cluster.node("n3").running).containsExactlyInAnyOrder(VM, CT);
        assertThat(source.moveOptions).isEqualTo(Map.of(VM, options, CT, Map.of(MoveCommand.SKIP_CONFIG_CHECK, "1")));
        assertThat(entry(VM).migrateOptions).isEmpty();
        assertThat(notUnderstood()).isEmpty();
    }

    @Test
    void aMigrationGoesAheadWithoutTheOptionsThatAreNotUnderstoodAndRecordsThem() {
        command(migration(Map.of(MoveCommand.CONNTRACK, "1", MoveCommand.SKIP_CONFIG_CHECK, "often", "speed", "1")));
        assertThat(cluster.runningOn(VM)).containsExactly("n3");
        assertThat(source.moveOptions).containsEntry(VM, Map.of(MoveCommand.CONNTRACK, "1"));
        assertThat(notUnderstood())
                .containsExactly(
                        "the option 'skip-config-check=often' of 'migrate vm:100 n3'",
                        "the option 'speed=1' of 'migrate vm:100 n3'");
    }

    @Test
    void anUnknownCommandOutlastsItsMasterAndIsForgottenAfterADay() {
        command("hibernate vm:100", "{\"task\":\"migrate\"", "migrate vm:100 n3");
        assertThat(cluster.runningOn(VM)).containsExactly("n3");
        cluster.node("n1").powerOff();
        cluster.runUntil(() -> !"n1".equals(cluster.status().masterNode));
        assertThat(notUnderstood())
                .containsExactly("the command 'hibernate vm:100'", "the command '{\"task\":\"migrate\"'");
        cluster.node(requireNonNull(cluster.status().masterNode)).wallClockOffsetSeconds = NotUnderstood.KEPT_SECONDS;
        cluster.run(20);
        assertThat(notUnderstood()).isEmpty();
    }

    @Test
    void theRecordOfUnknownCommandsIsBounded() {
        command(IntStream.range(0, 100)
                .mapToObj(i -> "new\t" + i + "x".repeat(5000))
                .toArray(String[]::new));
        assertThat(notUnderstood())
                .hasSize(NotUnderstood.MAX_COUNT)
                .allMatch(text -> text.length() == NotUnderstood.MAX_LENGTH)
                .last()
                .asString()
                .startsWith("the command 'new?99x");
    }

    @ParameterizedTest
    @CsvSource({
        "n2, 1, 1, n2",
        "n2, 1, 0, n2",
        "n2, 0, 1, n2",
        "n2, 0, 0, n3",
        "'n2:2,n3:1', 1, 1, n2",
        "'n2:2,n3:1', 1, 0, n3",
        "'n2,n3', 1, 1, n3"
    })
    void aNodeRuleRefusesAMoveThatItWouldUndo(String nodes, int strict, int failback, String end) {
        cluster.write("ha/resources.cfg", "vm: 100\n\tfailback " + failback + "\n\nct: 200\n");
        cluster.write(
                "ha/rules.cfg",
                "node-affinity: home\n\tnodes " + nodes + "\n\tresources vm:100\n\tstrict " + strict + "\n");
        command("migrate vm:100 n3");
        assertThat(cluster.runningOn(VM)).containsExactly(end);
        assertThat(source.moves).isEqualTo(end.equals("n2") ? 0 : 1);
        assertThat(cluster.log.stream().anyMatch(line -> line.contains("service 'vm:100' is not allowed on node 'n3'")))
                .isEqualTo(end.equals("n2"));
    }

    @Test
    void aPreferredNodeThatCannotTakeTheServiceBlocksNoMove() {
        cluster.node("n3").stop(ExitReason.RESTART);
        cluster.run(120);
        cluster.write("ha/rules.cfg", "node-affinity: home\n\tnodes n3\n\tresources vm:100\n");
        command("migrate vm:100 n1");
        assertThat(cluster.status().isOnline("n3")).isTrue();
        assertThat(cluster.runningOn(VM)).containsExactly("n1");
    }

    @ParameterizedTest
    @ValueSource(strings = {VM, CT})
    void aGuestThatProxmoxWouldNotMoveIsNotStopped(String sid) {
        source.refusedTargets.add("n3");
        int starts = source.starts;
        command("relocate " + sid + " n3");
        assertThat(source.moves).isZero();
        assertThat(source.starts).isEqualTo(starts);
        assertThat(cluster.runningOn(sid)).containsExactly("n2");
        assertThat(requireNonNull(entry(sid).failedMove).cause()).endsWith("not moved - the node is too old");
    }

    @Test
    void aMaintenanceThatIsRequestedDuringAShutdownOutlastsTheBoot() {
        cluster.write(DatacenterConfig.PATH, "ha: shutdown_policy=migrate\n");
        source.stop(ExitReason.REBOOT);
        cluster.runUntil(() -> cluster.status().stateOf("n2") == NodeState.MAINTENANCE);
        command("enable-node-maintenance n2");
        cluster.runUntil(() -> !source.hasDaemons());
        source.powerOff();
        source.boot();
        cluster.run(200);
        assertThat(cluster.status().stateOf("n2")).isEqualTo(NodeState.MAINTENANCE);
        assertThat(source.running).isEmpty();
    }

    @Test
    void aRequestDirectlyBehindTheEndOfAMaintenanceCounts() {
        command("enable-node-maintenance n2");
        command("disable-node-maintenance n2", "enable-node-maintenance n2");
        assertThat(cluster.status().isMaintenanceRequested("n2")).isTrue();
        assertThat(source.running).isEmpty();
    }

    @Test
    void aMaintenanceEndsAlthoughAGuestCouldNotMove() {
        source.unmovable.add(VM);
        command("enable-node-maintenance n2");
        command("disable-node-maintenance n2");
        assertThat(cluster.status().isOnline("n2")).isTrue();
        assertThat(source.running).containsExactlyInAnyOrder(VM, CT);
    }

    /** The LRM is held up, so that the disarming meets the move. The operator then stops the container by hand. */
    @ParameterizedTest
    @CsvSource({"freeze, FREEZE", "ignore, STARTED"})
    void onlyAMoveDefersADisarmingAndNothingIsStartedMeanwhile(String mode, ServiceState suspended) {
        source.isLrmStalled = true;
        cluster.write(PveStore.COMMANDS, "migrate vm:100 n3\n");
        cluster.runUntil(() -> cluster.stateOf(VM) == ServiceState.MIGRATE);
        cluster.run(10);
        cluster.write(PveStore.COMMANDS, "disarm-ha " + mode + "\n");
        cluster.runUntil(() -> cluster.status().disarm != null);
        assertThat(cluster.stateOf(CT)).isEqualTo(suspended);
        assertThat(cluster.stateOf(VM)).isEqualTo(ServiceState.MIGRATE);
        source.running.remove(CT);
        source.isLrmStalled = false;
        cluster.runUntil(() -> new Disarm(mode, true).equals(cluster.status().disarm));
        assertThat(cluster.runningOn(VM)).containsExactly("n3");
        assertThat(cluster.runningOn(CT)).isEmpty();
    }

    /** The operator gives up waiting for the fencing, and starts the guest on another node by hand. */
    @Test
    void armingDuringADeferredDisarmingFencesNoNodeThatHasTakenAGuestOver() {
        source.powerOff();
        cluster.runUntil(() -> cluster.stateOf(VM) == ServiceState.FENCE);
        cluster.write(PveStore.COMMANDS, "disarm-ha ignore\n");
        cluster.runUntil(() -> cluster.status().disarm != null);
        FakeNode other = cluster.node("n3");
        other.rename(PveStore.guestPath(VM, "n2"), PveStore.guestPath(VM, "n3"));
        other.running.add(VM);
        command("arm-ha");
        cluster.confirmOff("n2");
        cluster.run(300);
        assertThat(cluster.log).noneMatch(line -> line.contains("Try to fence node 'n3'"));
        assertThat(cluster.runningOn(VM)).containsExactly("n3");
        assertThat(cluster.runningOn(CT)).hasSize(1);
    }

    /** With all load on one of three nodes, the imbalance is 100%. A move of one guest halves it. */
    @ParameterizedTest
    @CsvSource({"99, 10, 1", "100, 10, 0", "0, 0.6, 1", "0, 60, 0", "0, 0, 0"})
    void thresholdAndMarginArePercentOfTheScaledImbalance(String threshold, String margin, int moves) {
        Load node = new Load(0, 8, 0, 16e9);
        Load guest = new Load(0, 4, 0, 4e9);
        cluster.figures =
                new LoadFigures(Map.of("n1", node, "n2", node, "n3", node), Map.of(VM, guest, CT, guest), Map.of());
        cluster.write(
                DatacenterConfig.PATH,
                "crs: ha=static,ha-auto-rebalance=1,ha-auto-rebalance-threshold=" + threshold
                        + ",ha-auto-rebalance-margin=" + margin + "\n");
        cluster.run(120);
        assertThat(source.moves).isEqualTo(moves);
        assertThat(cluster.status().imbalance).isCloseTo(moves == 0 ? 1 : 0.5, within(1e-9));
    }
}
