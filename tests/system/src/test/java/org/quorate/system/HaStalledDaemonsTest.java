package org.quorate.system;

import java.io.IOException;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The HA daemons themselves stall on one machine, while its services keep running. */
@Tag("soak")
class HaStalledDaemonsTest extends HaMachinesTestBase {
    @Test
    @MachineTestStep(from = "fiveServices", to = "fiveServices")
    @Order(1)
    void theGuardIsStopped() throws IOException {
        assertResetAfterSigstop(busiestFollower(), "watchdog-mux", "no expiry was recorded");
    }

    @Test
    @MachineTestStep(from = "fiveServices", to = "fiveServices")
    @Order(2)
    void theResourceManagersOfAFollowerAreStopped() throws IOException {
        assertResetAfterSigstop(busiestFollower(), "quorate-ha", "The watchdog reset this node");
    }

    @Test
    @MachineTestStep(from = "fiveServices")
    @Order(3)
    void theResourceManagersOfTheMasterAreStopped() throws IOException {
        assertResetAfterSigstop(master(), "quorate-ha", "The watchdog reset this node");
    }

    private void assertResetAfterSigstop(BootedMachine victim, String unit, String reason) throws IOException {
        assertResetAndRecovered(
                "SIGSTOP of " + unit, victim, () -> victim.output("kill -STOP $(" + mainPid(unit) + ')'));
        bootAndRejoin(victim);
        assertResetIsExplained(victim, reason);
    }
}
