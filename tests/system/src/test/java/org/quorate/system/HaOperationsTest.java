package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Planned work on a cluster with HA services. None of it may reset a machine. */
@Tag("soak")
class HaOperationsTest extends HaMachinesTestBase {
    private static final List<String> DAEMONS =
            List.of("quorate-api", "pve-cluster", "corosync", "quorate-ha", "watchdog-mux");

    @Test
    @MachineTestStep(from = "fiveUnits", to = "fiveServices")
    @Order(1)
    void theFirstServiceNeedsAWatchdogAndNothingRunsBeforeIt() {
        one.output(
                "touch /run/device && mount --bind /dev/watchdog /run/device && umount /dev/watchdog && rm /dev/watchdog");
        assertThat(refused(one, "ha-manager add systemd:app1.service"))
                .contains("no usable watchdog: /dev/watchdog does not exist");
        assertThat(one.output("ha-manager config")).isEmpty();
        one.output("touch /dev/watchdog && mount --bind /run/device /dev/watchdog");

        for (BootedMachine machine : room.all()) {
            assertThat(machine.watchdogEvents()).isEmpty();
            assertThat(machine.output(mainPid("quorate-ha") + "; " + mainPid("watchdog-mux")))
                    .isEqualTo("0\n0\n");
        }
        addServices();
        assertThat(room.all())
                .allSatisfy(machine -> assertThat(machine.watchdogEvents()).containsExactly("armed"));
    }

    @Test
    @MachineTestStep(from = "fiveServices", to = "fiveServices")
    @Order(2)
    void aManagedUnitCannotBeStartedOnAnotherMachine() {
        List<String> before = instances();
        String unit = unitsOn(one).getFirst();
        for (String verb : List.of("start", "restart")) {
            note("  " + refused(two, "systemctl " + verb + ' ' + unit).strip());
        }
        two.output(
                "systemd-run --wait -p Wants=" + unit + " -p After=" + unit + " true; ! systemctl is-active " + unit);
        awaitAllServices();
        assertThat(instances()).isEqualTo(before);
    }

    @Test
    @MachineTestStep(from = "fiveServices", to = "fiveServices")
    @Order(3)
    void aRollingRestartOfAllDaemonsStopsNothing() {
        List<String> before = instances();
        for (BootedMachine machine : room.all()) {
            for (String daemon : DAEMONS) {
                String pid = machine.output(mainPid(daemon));
                machine.output("systemctl restart " + daemon);
                assertThat(machine.output(mainPid(daemon))).as(daemon).isNotIn(pid, "0\n");
                awaitRenewal(machine);
            }
            assertOneCluster(one, two, three);
            awaitAllServices();
        }
        assertUndisturbed(before);
    }

    @Test
    @MachineTestStep(from = "fiveServices", to = "fiveServices")
    @Order(4)
    void aRollingUpgradeStopsNothing() {
        List<String> before = instances();
        for (BootedMachine machine : room.all()) {
            String pid = machine.output(mainPid("quorate-ha"));
            String guard = machine.output(mainPid("watchdog-mux"));
            // dpkg replaces the files and runs the maintainer scripts exactly as it does for a newer version.
            machine.output("apt-get install -y --reinstall /media/quorate.deb");
            assertOneCluster(one, two, three);
            awaitAllServices();
            assertThat(machine.output(mainPid("quorate-ha"))).isNotIn(pid, "0\n");
            assertThat(machine.output(mainPid("watchdog-mux"))).isEqualTo(guard);
        }
        assertUndisturbed(before);
    }

    /** Waits until the LRM renews its lock, because outages that follow each other add up towards its watchdog. */
    private static void awaitRenewal(BootedMachine machine) {
        machine.await("[ $(stat -c %Y /etc/pve/priv/lock/ha_agent_" + machine + "_lock || echo 0) -ge "
                + Instant.now().getEpochSecond() + " ]");
    }

    /** Waits until a watchdog that was left unfed would have expired, and asserts that the same processes still run. */
    private void assertUndisturbed(List<String> instances) {
        Deadline.in(RESET_BOUND).elapse();
        assertThat(room.all()).noneMatch(BootedMachine::wasReset).allMatch(BootedMachine::isOn);
        awaitAllServices();
        assertThat(instances()).isEqualTo(instances);
        assertThat(room.all())
                .allSatisfy(machine -> assertThat(machine.watchdogEvents()).endsWith("armed"));
    }
}
