package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Faults of the network with the default failover time. Only the loss of a machine may touch a service. */
@Tag("soak")
class HaPatientDefaultTest extends HaLeaseTestBase {
    private static final String DROP_HEARTBEATS = "udp dport 5413 drop";
    private static final String UNREACHABLE = "grep -q '\"unreachable\":\\[\"' /etc/pve/local/lrm_status";
    private static final Duration LONGER_THAN_A_LEASE = Duration.ofSeconds(100);

    @Override
    String clusterOptions() {
        return DEFAULT_TIMES;
    }

    @Test
    @MachineTestStep(from = "fiveServices", to = "fiveServices")
    @Order(1)
    void shortOutagesAndAStalledGuardTouchNothing() {
        List<String> before = instances();
        cutOff(nodes(), Duration.ofSeconds(8));
        cutOff(List.of(busiestFollower()), Duration.ofSeconds(8));
        cutOff(nodes(), Duration.ofSeconds(45));
        busiestFollower().output("pid=$(" + mainPid("watchdog-mux") + "); kill -STOP $pid; sleep 8; kill -CONT $pid");
        assertUndisturbed(before);
        assertNothingWasContained();
    }

    @Test
    @MachineTestStep(from = "fiveServices", to = "fiveServices")
    @Order(2)
    void aClosedPortIsReportedAndTouchesNothing() {
        List<String> before = instances();
        filter(DROP_HEARTBEATS);
        Deadline.in(LONGER_THAN_A_LEASE).elapse();
        nodes().forEach(node -> node.await(UNREACHABLE));
        String status = one.output("ha-manager status");

        // This is the firewall of Proxmox VE. It has seen no heartbeat that it could take for a connection.
        filter("ct state established,related accept", DROP_HEARTBEATS);
        nodes().forEach(node -> node.await("! " + UNREACHABLE));
        assertUndisturbed(before);
        assertNothingWasContained();
        assertThat(status).contains("5413");
        filter();
    }

    @Test
    @MachineTestStep(from = "fiveServices")
    @Order(3)
    void servicesMoveAfterAPowerLossWhileThePortIsClosed() {
        BootedMachine victim = withAService(busiestFollower());
        filter(DROP_HEARTBEATS);
        nodes().forEach(node -> node.await(UNREACHABLE));
        assertRecovered("power loss with a closed port", victim, victim::pullThePlug);
        assertNothingWasContained();
    }

    private void filter(String... rules) {
        nodes().forEach(node -> node.network().filterInput(List.of(rules)));
    }
}
