package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One machine fails in a cluster with leases, and its services move to the other two. */
@Tag("soak")
class HaLeaseFailoverTest extends HaLeaseTestBase {
    @Test
    @MachineTestStep(from = "fiveServices", to = "fiveServices")
    @Order(1)
    void aFollowerLosesItsPower() throws IOException {
        BootedMachine victim = withAService(busiestFollower());
        assertRecovered("power loss of a follower", victim, victim::pullThePlug);
        rejoin(victim);
    }

    @Test
    @MachineTestStep(from = "fiveServices", to = "fiveServices")
    @Order(2)
    void theMasterLosesItsPower() throws IOException {
        BootedMachine victim = withAService(master());
        assertRecovered("power loss of the master", victim, victim::pullThePlug);
        rejoin(victim);
        assertThat(master()).isNotEqualTo(victim);
    }

    @Test
    @MachineTestStep(from = "fiveServices", to = "fiveServices")
    @Order(3)
    void anIsolatedFollowerIsNotResetAndRejoins() throws IOException {
        assertIsolationIsSurvived("isolation of a follower", withAService(busiestFollower()));
    }

    @Test
    @MachineTestStep(from = "fiveServices", to = "fiveServices")
    @Order(4)
    void anIsolatedMasterIsNotResetAndRejoins() throws IOException {
        assertIsolationIsSurvived("isolation of the master", withAService(master()));
    }

    @Test
    @MachineTestStep(from = "fiveServices", to = "fiveServices")
    @Order(5)
    void aMachineWhoseGuardIsStoppedIsResetBeforeItsServicesMove() throws IOException {
        BootedMachine victim = withAService(busiestFollower());
        assertResetBeforeRecovery(
                "SIGSTOP of the guard", victim, () -> victim.output("kill -STOP $(" + mainPid("watchdog-mux") + ')'));
        rejoin(victim);
    }

    @Test
    @MachineTestStep(from = "fiveServices")
    @Order(6)
    void anIsolatedMachineIsResetIfAServiceAsksForThat() throws IOException {
        BootedMachine victim = withAService(busiestFollower());
        askForAReset(victim);
        assertResetBeforeRecovery("isolation with on-isolation reset", victim, victim::unplug);
    }
}
