package org.quorate.system;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Only the guards are left: corosync, pmxcfs and the manager are down on all nodes. */
@Tag("soak")
class HaLeaseControlPlaneTest extends HaLeaseControlPlaneTestBase {
    @Test
    @MachineTestStep(from = "fiveServices")
    void servicesRunOnWithoutAnyOtherDaemonThanTheGuards() {
        assertServicesRunOn(List.of(
                new Fault(one, MANAGER, Signal.KILL),
                new Fault(two, MANAGER, Signal.STOP),
                new Fault(three, MANAGER, Signal.KILL),
                new Fault(one, PMXCFS, Signal.KILL),
                new Fault(two, PMXCFS, Signal.STOP),
                new Fault(three, PMXCFS, Signal.STOP),
                new Fault(one, COROSYNC, Signal.KILL),
                new Fault(two, COROSYNC, Signal.STOP),
                new Fault(three, COROSYNC, Signal.KILL)));
    }
}
