package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The procedures of docs/operating/ha.md that stop or move services. None of them may reset a machine. */
@Tag("soak")
class HaMaintenanceTest extends HaMachinesTestBase {
    @Test
    @MachineTestStep(from = "fiveServices", to = "fiveServices")
    @Order(1)
    void maintenanceMovesTheServicesAwayAndBack() {
        BootedMachine machine = busiestFollower();
        List<String> units = unitsOn(machine);
        one.output("ha-manager crm-command node-maintenance enable " + machine);
        awaitHa("the services to leave", () -> unitsOn(machine).isEmpty());
        awaitAllServices();
        one.output("ha-manager crm-command node-maintenance disable " + machine);
        awaitHa("the services to return", () -> unitsOn(machine).equals(units));
        awaitAllServices();
    }

    @Test
    @MachineTestStep(from = "fiveServices", to = "fiveServices")
    @Order(2)
    void servicesWaitForTheRebootOfTheirMachine() throws IOException {
        BootedMachine machine = master();
        List<String> units = unitsOn(machine);
        assertThat(units).isNotEmpty();
        shutDown(machine, "reboot");
        // The guard disarms the device. systemd then arms it for the rest of a reboot, because of RebootWatchdogSec=.
        assertThat(machine.watchdogEvents()).containsSequence("armed", "disarmed", "armed", "abandoned");
        units.forEach(unit -> awaitState(unit, "freeze"));
        machine.bootAgain();
        awaitAllServices();
        assertThat(unitsOn(machine)).isEqualTo(units);
        assertThat(historyWith(machine, "HA on " + machine)).doesNotContain("watchdog reset", "went down while");
    }

    @Test
    @MachineTestStep(from = "fiveServices", to = "fiveServices")
    @Order(3)
    void servicesLeaveAMachineThatIsShutDown() throws IOException {
        BootedMachine machine = busiestFollower();
        assertRecovered("shutdown", machine, () -> shutDown(machine, "poweroff"));
        assertThat(machine.watchdogEvents()).endsWith("armed", "disarmed");
        bootAndRejoin(machine);
    }

    @Test
    @MachineTestStep(from = "fiveServices", to = "fiveServices")
    @Order(4)
    void aServiceThatStartsNowhereShowsAnErrorUntilItIsDisabledOrRepaired() {
        String unit = UNITS.getFirst();
        String dropIn = "/etc/systemd/system/" + unit + ".d/broken.conf";
        room.all()
                .forEach(machine -> machine.output(
                        "printf '[Service]\\nExecStartPre=/bin/false\\n' >" + dropIn + " && systemctl daemon-reload"));
        named(log.latest(unit).orElseThrow().node()).output("systemctl kill -s KILL " + unit);
        String showsError = "ha-manager status | grep -x 'service systemd:" + unit + " (.*, error)'";
        awaitHa("the error", () -> one.run(showsError).succeeded());

        one.output("ha-manager set systemd:" + unit + " --state disabled");
        awaitState(unit, "stopped");
        one.output("ha-manager set systemd:" + unit + " --state started");
        awaitHa("the error to return", () -> one.run(showsError).succeeded());
        room.all().forEach(machine -> machine.output("rm " + dropIn + " && systemctl daemon-reload"));
        awaitAllServices();
    }

    @Test
    @MachineTestStep(from = "fiveServices")
    @Order(5)
    void servicesOfAnUnguardedMachineMoveOnlyAfterConfirmOff() {
        BootedMachine machine = busiestFollower();
        List<String> units = unitsOn(machine);
        machine.output("systemctl stop quorate-ha");
        machine.unplug();

        // Nothing resets this machine, so a takeover after any time would run its services twice.
        Deadline.in(RESET_BOUND.plusSeconds(50)).elapse();
        Instant now = Instant.now();
        awaitHa(
                "the services to go on",
                () -> units.stream()
                        .allMatch(unit -> log.latest(unit).orElseThrow().last().isAfter(now)));
        assertThat(unitsOn(machine)).isEqualTo(units);

        machine.pullThePlug();
        assertRecovered("confirm-off", machine, () -> running().getFirst().output("ha-manager confirm-off " + machine));
    }

    /** Shuts a machine down with this verb of systemctl, and waits until it is off. */
    private void shutDown(BootedMachine machine, String verb) {
        // The shell may be killed before systemctl returns.
        machine.output("systemd-run --on-active=1 --timer-property=AccuracySec=1 systemctl " + verb);
        Deadline.seconds(90).await(machine + " to shut down", () -> !machine.isOn(), machine::journal);
        assertThat(machine.wasReset()).isFalse();
    }
}
