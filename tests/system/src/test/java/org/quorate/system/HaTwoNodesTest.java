package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Failover between two nodes. The third machine runs the BMCs of the nodes. */
@Tag("soak")
@SuppressWarnings("NullAway.Init") // The BMCs are set by the state that has them.
class HaTwoNodesTest extends HaLeaseTestBase {
    private SimulatedBmcs bmcs;

    @Override
    Path image() {
        return MachinePool.serviceImage();
    }

    @Override
    List<BootedMachine> nodes() {
        return List.of(one, two);
    }

    void servicesWithFenceDevices() throws IOException {
        twoNodes();
        editCorosyncConf("s/provider: corosync_votequorum/$&\\n  two_node: 1/");
        nodes().forEach(node -> node.await("corosync-quorumtool -s | grep 2Node"));
        bmcs = room.attach(new SimulatedBmcs(room, three, nodes()));
        nodes().forEach(node -> setFenceDevice(node, SimulatedBmcs.PASSWORD));
        installUnits();
        addServices();
    }

    private void setFenceDevice(BootedMachine node, String password) {
        one.output("echo " + password + " | ha-manager fence-device set " + node + " --agent fence_ipmilan --params '"
                + bmcs.parameters(node) + "' --password -");
    }

    @Test
    @MachineTestStep(from = "servicesWithFenceDevices", to = "servicesWithFenceDevices")
    @Order(1)
    void aFenceTestReachesTheDeviceAndSwitchesNothing() {
        List<String> before = instances();
        note("  " + one.output("ha-manager fence-test " + two).strip());
        note("  " + two.output("ha-manager fence-test " + one).strip());
        setFenceDevice(two, "wrong");
        note("  " + refused(one, "ha-manager fence-test " + two).strip());
        setFenceDevice(two, SimulatedBmcs.PASSWORD);
        assertNoReset();
        assertThat(instances()).isEqualTo(before);
    }

    @Test
    @MachineTestStep(from = "servicesWithFenceDevices", to = "servicesWithFenceDevices")
    @Order(2)
    void withTwoNodeACutSwitchesTheLessBusyNodeOff() throws IOException {
        // The first node would win a tie.
        unitsOn(one).stream().skip(1).forEach(unit -> one.output("ha-manager relocate systemd:" + unit + ' ' + two));
        awaitHa("the second node to be the busy one", () -> unitsOn(one).size() == 1);
        awaitAllServices();
        BootedMachine loser = cutAndAwaitOneWinner("cut with two_node");
        assertThat(loser).isEqualTo(one);
        assertThat(nodes()).filteredOn(node -> !node.isOn()).containsExactly(loser);
        assertThat(loser.wasReset()).isFalse();
        heal();
        rejoin(loser);
    }

    @Test
    @MachineTestStep(from = "servicesWithFenceDevices")
    @Order(3)
    void withTwoNodeANodeLosesItsPower() {
        BootedMachine victim = withAService(master());
        assertRecovered("power loss with two_node", victim, victim::pullThePlug);
    }

    /** Cuts both links between the nodes, which still reach the third machine, and returns the node that loses its services. */
    private BootedMachine cutAndAwaitOneWinner(String fault) {
        assertThat(nodes()).noneMatch(node -> unitsOn(node).isEmpty());
        awaitLeases();
        Instant began = Instant.now();
        ignore(one, two);
        ignore(two, one);
        awaitHa(
                "one node to have all services",
                () -> nodes().stream().anyMatch(node -> unitsOn(node).isEmpty()));
        note("  " + fault + ": one node has all services after "
                + secondsBetween(began, log.runs().getLast().first()) + " s");

        BootedMachine loser = unitsOn(one).isEmpty() ? one : two;
        List<String> before = instances();
        Deadline.in(FAILOVER_TIME).elapse();
        Instant now = Instant.now();
        awaitHa(
                "the services to go on",
                () -> UNITS.stream()
                        .allMatch(unit -> log.latest(unit).orElseThrow().last().isAfter(now)));
        assertThat(instances()).isEqualTo(before);
        return loser;
    }

    private static void ignore(BootedMachine node, BootedMachine peer) {
        node.network().filterInput(List.of("ip saddr { " + peer.address(0) + ", " + peer.address(1) + " } drop"));
    }

    private void heal() {
        nodes().forEach(node -> node.network().filterInput(List.of()));
    }
}
