package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A machine loses its power or its network, and its services move to the other two. */
@Tag("soak")
class HaNodeLossTest extends HaMachinesTestBase {
    @Test
    @MachineTestStep(from = "fiveServices", to = "fiveServices")
    @Order(1)
    void aMachineLosesItsPower() throws IOException {
        BootedMachine victim = busiestFollower();
        assertRecovered("power loss", victim, victim::pullThePlug);
        bootAndRejoin(victim);
        assertResetIsExplained(victim, "no expiry was recorded");
    }

    @Test
    @MachineTestStep(from = "fiveServices", to = "fiveServices")
    @Order(2)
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

    @Test
    @MachineTestStep(from = "fiveServices")
    @Order(3)
    void theMasterLosesItsPower() throws IOException {
        BootedMachine victim = master();
        assertRecovered("loss of the master", victim, victim::pullThePlug);
        bootAndRejoin(victim);
        assertThat(master()).isNotEqualTo(victim);
    }
}
