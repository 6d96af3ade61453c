package org.quorate.ha.lrm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.ha.fake.FakeCluster;
import org.quorate.ha.fake.FakeNode;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.ServiceState;
import org.quorate.ha.store.PveStore;

/** The shutdown for a UPS and the next boot, on three nodes with locks. A guest runs on n3. */
final class PowerFailureTest {
    private static final String VM = "vm:100";

    private final FakeCluster cluster = FakeCluster.safe(3);
    private final FakeNode host = cluster.node("n3");
    private final List<FakeNode> nodes =
            Stream.of("n1", "n2", "n3").map(cluster::node).toList();

    @BeforeEach
    void runTheGuest() {
        cluster.add(VM, "n3");
        cluster.run(60);
    }

    @AfterEach
    void noNodeWasResetAndTheGuestHasNotRunTwice() {
        assertThat(nodes).allMatch(node -> node.resets == 0);
        assertThat(cluster.doubleRuns).isEmpty();
    }

    private void shutDownAndBoot() {
        nodes.forEach(node -> node.joinShutdown(120, 0));
        cluster.runUntil(() -> nodes.stream().noneMatch(FakeNode::hasDaemons));
        assertThat(cluster.runningOn(VM)).isEmpty();
        cutPowerAndBoot();
    }

    private void cutPowerAndBoot() {
        nodes.forEach(FakeNode::powerOff);
        cluster.run(200);
        nodes.forEach(node -> {
            node.starts = 0;
            node.moves = 0;
            node.boot();
        });
        cluster.run(300);
    }

    private int starts() {
        return nodes.stream().mapToInt(node -> node.starts).sum();
    }

    private void assertHostStopsItsGuestAndEnds() {
        assertThat(cluster.runUntil(() -> !host.hasDaemons())).isLessThan(45);
        assertThat(host.running).isEmpty();
        assertThat(host.isArmed()).isFalse();
    }

    @Test
    void aNodeWithoutQuorumObeysItsMachine() {
        host.connected = false;
        host.joinShutdown(120, 0);
        host.stop(ExitReason.RESTART);
        assertHostStopsItsGuestAndEnds();
    }

    @Test
    void soDoesOneWhoseManagerIsWaitingToRestart() {
        host.connected = false;
        host.stop(ExitReason.RESTART);
        cluster.run(5);
        host.joinShutdown(120, 0);
        assertHostStopsItsGuestAndEnds();
    }

    @Test
    void anOrderOfRelease1StillReachesTheMachine() {
        cluster.write(
                PveStore.SHUTDOWN,
                "{\"timestamp\":" + host.epochSeconds() + ",\"timeout\":90,\"boots\":{\"n3\":\"n3-1\"}}");
        assertHostStopsItsGuestAndEnds();
        assertThat(host.shutdownTimeout()).hasValue(90);
        assertThat(cluster.stateOf(VM)).isEqualTo(ServiceState.FREEZE);
    }

    @Test
    void theLastManagerThatAScriptStopsEndsItsServices() {
        List<FakeNode> others = nodes.subList(0, 2);
        others.forEach(node -> node.stop(ExitReason.RESTART));
        cluster.runUntil(() -> others.stream().noneMatch(FakeNode::hasDaemons));
        others.forEach(FakeNode::powerOff);
        host.stop(ExitReason.RESTART);
        assertHostStopsItsGuestAndEnds();
    }

    @Test
    void soDoesOneThatIsCutOffAndStoppedWithItsGuard() {
        host.connected = false;
        host.stop(ExitReason.STOP_WITH_GUARD);
        assertHostStopsItsGuestAndEnds();
    }

    @Test
    void aManagerThatIsStoppedInAnOutageLeavesItsServicesAlone() {
        host.connected = false;
        host.stop(ExitReason.RESTART);
        cluster.run(40);
        host.connected = true;
        cluster.runUntil(() -> !host.hasDaemons());
        assertThat(host.running).containsExactly(VM);
    }

    @Test
    void aMaintenanceOutlastsTheShutdown() {
        cluster.store().queueCommand("enable-node-maintenance n3");
        cluster.run(90);
        List<String> before = cluster.runningOn(VM);
        cluster.log.clear();
        shutDownAndBoot();

        assertThat(cluster.runningOn(VM)).isEqualTo(before).doesNotContain("n3");
        assertThat(cluster.log).noneMatch(line -> line.contains("back to 'n3'"));
        assertThat(starts()).isOne();
        assertThat(cluster.status().stateOf("n3")).isEqualTo(NodeState.MAINTENANCE);
    }

    @Test
    void aRequestForMaintenanceThatNoMasterHasReadPrecedesTheStarts() {
        cluster.store().queueCommand("enable-node-maintenance n3");
        cutPowerAndBoot();

        assertThat(host.starts).isZero();
        assertThat(starts()).isOne();
    }

    @Test
    void disarmingOutlastsTheShutdown() {
        cluster.store().queueCommand("disarm-ha freeze");
        cluster.run(60);
        shutDownAndBoot();
        assertThat(starts()).isZero();

        cluster.store().queueCommand("arm-ha");
        cluster.run(60);
        assertThat(cluster.runningOn(VM)).containsExactly("n3");
    }
}
