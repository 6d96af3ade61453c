package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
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
        victim.output("ha-manager set systemd:" + unitsOn(victim).getFirst() + " --on-isolation reset");
        // Nothing shows when the guard has the new value. The LRM passes it on in its next round.
        assertUndisturbed(instances());
        assertResetBeforeRecovery("isolation with on-isolation reset", victim, victim::unplug);
    }

    private void assertResetBeforeRecovery(String fault, BootedMachine victim, Runnable cause) throws IOException {
        List<String> units = unitsOn(victim);
        assertResetAndRecovered(fault, victim, cause);
        Instant reset = victim.lastWatchdogEvent();
        assertThat(units)
                .allSatisfy(unit ->
                        assertThat(log.latest(unit).orElseThrow().first()).isAfter(reset));
    }
}
