package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A machine loses its network, and its services move to the other two. */
@Tag("soak")
class HaNodeLossTest extends HaMachinesTestBase {
    @Test
    @MachineTestStep(from = "fiveServices")
    void aMachineWithoutCablesIsResetAndSaysWhyAfterTheBoot() throws IOException {
        BootedMachine victim = busiestFollower();
        assertResetAndRecovered("cut cables", victim, victim::unplug);

        // It boots while it is still cut off, and believes that the services are its own.
        victim.bootAgain();
        assertResetIsExplained(victim, "The watchdog reset this node", "no quorum");
        victim.output("! systemctl is-active " + String.join(" ", UNITS));
        victim.plug();
        assertOneCluster(one, two, three);
        awaitAllServices();
        assertThat(unitsOn(victim)).isEmpty();
    }
}
