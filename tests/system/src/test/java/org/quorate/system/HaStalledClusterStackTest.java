package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The daemons below the HA manager stall on one machine, while its services keep running. */
@Tag("soak")
class HaStalledClusterStackTest extends HaMachinesTestBase {
    /**
     * Mounts a FUSE file system over /etc/pve whose server never reads a request. pmxcfs and corosync stay healthy, so
     * the machine remains a member.
     */
    private static final String HANG_THE_MOUNT = "systemd-run -u hung-mount bash -c 'exec 3<>/dev/fuse;"
            + " mount -i -c -t fuse -o fd=3,rootmode=40000,user_id=0,group_id=0,allow_other hung /etc/pve; exec sleep infinity'";

    @Test
    @MachineTestStep(from = "fiveServices", to = "fiveServices")
    @Order(1)
    void corosyncIsStopped() throws IOException {
        assertSurvivesSigstop("corosync");
    }

    @Test
    @MachineTestStep(from = "fiveServices", to = "fiveServices")
    @Order(2)
    void pmxcfsIsStopped() throws IOException {
        assertSurvivesSigstop("pve-cluster");
    }

    @Test
    @MachineTestStep(from = "fiveServices")
    @Order(3)
    void theMountHangs() throws IOException {
        BootedMachine victim = busiestFollower();
        assertResetAndRecovered("hung mount", victim, () -> victim.output(HANG_THE_MOUNT));
        bootAndRejoin(victim);
        assertResetIsExplained(victim, "The watchdog reset this node", "may have hung");
    }

    /**
     * Stops the daemon of a unit. systemd replaces a daemon that stalls, and that can come just before or just after
     * the HA watchdog expires. So either the services keep running where they are, or the machine is reset.
     */
    private void assertSurvivesSigstop(String unit) throws IOException {
        BootedMachine victim = busiestFollower();
        assertRecovered("SIGSTOP of " + unit, victim, () -> {
            Instant began = Instant.now();
            String pid = victim.output(mainPid(unit)).strip();
            victim.output("kill -STOP " + pid);
            // A replacement may come too late to prevent the reset, so this waits well beyond the bound.
            if (Deadline.slowlyPolled(RESET_BOUND.multipliedBy(2)).isMetBy(() -> !victim.isOn())) {
                assertThat(victim.watchdogEvents()).endsWith("expired");
                note("  " + victim + " is reset after " + secondsBetween(began, Instant.now()) + " s");
            } else {
                assertThat(victim.output(mainPid(unit)).strip()).isNotIn(pid, "0");
                note("  systemd has replaced " + unit + " on " + victim + " in time");
            }
        });
        if (!victim.isOn()) {
            bootAndRejoin(victim);
        }
    }
}
