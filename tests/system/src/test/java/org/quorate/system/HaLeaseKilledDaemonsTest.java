package org.quorate.system;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Daemons are dead on two nodes. The third node is healthy and has quorum, so it can become the master, but must take nothing over. */
@Tag("soak")
class HaLeaseKilledDaemonsTest extends HaLeaseControlPlaneTestBase {
    @Test
    @MachineTestStep(from = "fiveServices")
    void servicesRunOnWhereDaemonsAreKilled() {
        BootedMachine master = master();
        assertServicesRunOn(List.of(
                new Fault(busiestFollower(), COROSYNC, Signal.KILL),
                new Fault(master, MANAGER, Signal.KILL),
                new Fault(master, PMXCFS, Signal.KILL)));
    }
}
