package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** The base class of the tests of HA with leases and, unless they choose otherwise, a failover time of 20 s.  */
abstract class HaLeaseTestBase extends HaMachinesTestBase {
    /** A lease and a watchdog that nobody has renewed have both ended after this time. */
    static final Duration FAILOVER_TIME = Duration.ofSeconds(20);

    /** The host may be a virtual machine, and nobody pauses it. */
    static final String DEFAULT_TIMES = "--lease-in-vms 1";

    @Override
    String clusterOptions() {
        return DEFAULT_TIMES + " --failover-time " + FAILOVER_TIME.toSeconds();
    }

    @Override
    void addServices() {
        super.addServices();
        awaitLeases();
    }

    /** Waits until each node with services has a lease. A fault before that would be handled by locks. */
    void awaitLeases() {
        awaitLeases(running().stream().filter(node -> !unitsOn(node).isEmpty()).toList());
    }

    void awaitLeases(List<BootedMachine> withServices) {
        withServices.forEach(node -> node.await(HaTestService.isLeased(node)));
        // A manager that has only just started waits for the last word of a node that fails now.
        running().forEach(node -> node.await("[ $(ps -o etimes= -p $(" + mainPid("quorate-ha") + ")) -ge 30 ]"));
    }

    /** Moves a service to the node unless it has one, and returns the node when it is ready for a fault. */
    BootedMachine withAService(BootedMachine node) {
        if (unitsOn(node).isEmpty()) {
            node.output("ha-manager relocate systemd:" + UNITS.getFirst() + ' ' + node);
            awaitHa("a service to move to " + node, () -> !unitsOn(node).isEmpty());
            awaitAllServices();
        }
        awaitLeases();
        return node;
    }

    BootedMachine nodeOf(String unit) {
        return named(log.latest(unit).orElseThrow().node());
    }

    /** Brings back a machine that is off or has no cables. It must rejoin without starting any service. */
    void rejoin(BootedMachine victim) throws IOException {
        List<String> before = instances();
        victim.plug();
        if (!victim.isOn()) {
            victim.bootAgain();
        }
        Instant began = Instant.now();
        awaitAllServices();
        note("  " + victim + " is online again after " + secondsBetween(began, Instant.now()) + " s");
        assertThat(instances()).isEqualTo(before);
    }

    /** Isolates a node. Its services must move, and it must rejoin without a reset. */
    void assertIsolationIsSurvived(String fault, BootedMachine victim) throws IOException {
        assertRecovered(fault, victim, victim::unplug);
        assertNoReset();
        rejoin(victim);
        assertNoReset();
    }

    /** Gives one of the machine's services {@code on-isolation reset}. */
    void askForAReset(BootedMachine victim) {
        victim.output("ha-manager set systemd:" + unitsOn(victim).getFirst() + " --on-isolation reset");
        // Nothing shows when the guard has the new value. The LRM passes it on in its next round.
        assertUndisturbed(instances());
    }

    void assertResetBeforeRecovery(String fault, BootedMachine victim, Runnable cause) throws IOException {
        List<String> units = unitsOn(victim);
        assertResetAndRecovered(fault, victim, cause);
        Instant reset = victim.lastWatchdogEvent();
        assertThat(units)
                .allSatisfy(unit ->
                        assertThat(log.latest(unit).orElseThrow().first()).isAfter(reset));
    }

    /** Cuts machines off for a while, and waits until all services run. */
    void cutOff(List<BootedMachine> machines, Duration outage) {
        machines.forEach(BootedMachine::unplug);
        Deadline.in(outage).elapse();
        Instant repaired = Instant.now();
        machines.forEach(BootedMachine::plug);
        awaitHa(
                "all services to write",
                () -> UNITS.stream()
                        .allMatch(unit -> log.latest(unit).orElseThrow().last().isAfter(repaired)));
        note("  " + machines + " cut off for " + outage.toSeconds() + " s: all services run "
                + secondsBetween(repaired, Instant.now()) + " s after the links are back");
        awaitAllServices();
    }

    static String guardLog(BootedMachine machine) {
        return machine.output("journalctl -q -b -u watchdog-mux");
    }

    /** A pause leaves the instances as they are, so only the guards' logs show it. */
    void assertNothingWasContained() {
        running().forEach(node -> assertThat(guardLog(node)).doesNotContain("pausing ", "are contained"));
    }

    void assertNoReset() {
        assertThat(room.all()).noneMatch(BootedMachine::wasReset).allMatch(BootedMachine::isOn);
    }

    /** Waits for whatever a recent change may have set off, and asserts that the same instances still run. */
    void assertUndisturbed(List<String> instances) {
        Deadline.in(FAILOVER_TIME).elapse();
        assertNoReset();
        awaitAllServices();
        assertThat(instances()).isEqualTo(instances);
    }
}
