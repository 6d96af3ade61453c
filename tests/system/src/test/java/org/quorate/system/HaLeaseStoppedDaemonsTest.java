package org.quorate.system;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Daemons stall on two nodes. The third node is healthy and has quorum, so it can become the master, but must take nothing over. */
@Tag("soak")
class HaLeaseStoppedDaemonsTest extends HaLeaseControlPlaneTestBase {
    @Test
    @MachineTestStep(from = "fiveServices")
    void servicesRunOnWhereDaemonsAreStopped() {
        BootedMachine follower = busiestFollower();
        assertServicesRunOn(List.of(
                new Fault(master(), MANAGER, Signal.STOP),
                new Fault(follower, PMXCFS, Signal.STOP),
                new Fault(follower, COROSYNC, Signal.STOP)));
    }
}
