package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node dies or falls sick in a cluster with the default failover time. */
@Tag("soak")
class HaPatientFailoverTest extends HaLeaseTestBase {
    @Override
    String clusterOptions() {
        return DEFAULT_TIMES;
    }

    @Test
    @MachineTestStep(from = "fiveServices", to = "fiveServices")
    @Order(1)
    void theMasterLosesItsPower() throws IOException {
        BootedMachine victim = withAService(master());
        assertRecovered("power loss of the master", victim, victim::pullThePlug);
        rejoin(victim);
        assertNothingWasContained();
    }

    @Test
    @MachineTestStep(from = "fiveServices")
    @Order(2)
    void aNodeWithoutPmxcfsLosesItsDeadServices() {
        BootedMachine victim = withAService(busiestFollower());
        List<String> units = unitsOn(victim);
        int earlierRuns = log.runs().size();
        victim.output("""
                mkdir -p /run/systemd/system/pve-cluster.service.d && cd /run/systemd/system/pve-cluster.service.d
                printf '[Service]\\nExecStart=\\nExecStart=/bin/false\\n' >broken.conf && systemctl daemon-reload
                """);
        Instant began = Instant.now();
        victim.output("kill -KILL $(" + mainPid("pve-cluster") + ") $(" + mainPid(units.getFirst()) + ')');
        awaitHa("the services to leave " + victim, () -> unitsOn(victim).isEmpty());
        note("  the services of the sick node run elsewhere after " + secondsBetween(began, Instant.now()) + " s");

        victim.output(
                "rm /run/systemd/system/pve-cluster.service.d/broken.conf && systemctl daemon-reload && systemctl restart pve-cluster");
        awaitAllServices();
        assertNoReset();
        assertThat(log.runs().stream().skip(earlierRuns).map(ServiceLog.Run::service))
                .containsExactlyInAnyOrderElementsOf(units);
    }
}
