package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;

/** The base class of the tests in which {@code quorate rolling} reboots machines. */
abstract class RollingMachinesTestBase extends HaLeaseTestBase {
    /** Creates a cluster with the default failover time, whose nodes can run guests. */
    void nodesWithStandIns() throws IOException {
        threeNodes();
        installProxmoxStandIns();
        one.output("ha-manager options " + DEFAULT_TIMES);
        nodes().forEach(node -> node.output("mkdir -p /etc/pve/local/qemu-server /etc/pve/local/lxc"));
    }

    /** A container ends when it reboots, so the test has to play its firmware, and boot it again. */
    void awaitShutdown(BootedMachine node) {
        Deadline.slowlyPolled(Duration.ofMinutes(2))
                .await(
                        node + " to reboot",
                        () -> running().size() < 3,
                        () -> node.run("quorate rolling status; quorate doctor").stdout());
        assertThat(running()).hasSize(2).doesNotContain(node);
        assertThat(node.wasReset()).isFalse();
    }
}
