package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two nodes whose qnetd, on the third machine, is their witness. */
@Tag("soak")
class WitnessMachinesTest extends HaLeaseTestBase {
    private static final String LAST_VERDICT =
            "journalctl -q -b -u pve-cluster | grep -E 'is the witness|no witness' | tail -n 1";

    @Override
    List<BootedMachine> nodes() {
        return List.of(one, two);
    }

    @Override
    String clusterOptions() {
        return DEFAULT_TIMES;
    }

    void services() throws IOException {
        twoNodesWithADevice();
        awaitWitness();
        installUnits();
        addServices();
    }

    private void awaitWitness() {
        nodes().forEach(node -> node.await(BOTH_VOTE + " && " + LAST_VERDICT + " | grep 'is the witness'"));
    }

    /** Takes the power from all machines, and boots qnetd and one node. Returns when that node has quorum. */
    private Instant blackoutAndBoot(BootedMachine lone) throws IOException {
        // Otherwise the first node to go could be missed by the second.
        List<BootedMachine> on = room.all().stream().filter(BootedMachine::isOn).toList();
        MachinePool.inParallel(on, BootedMachine::unplug);
        MachinePool.inParallel(on, BootedMachine::pullThePlug);
        on.forEach(BootedMachine::plug);
        Instant began = Instant.now();
        three.bootAgain();
        lone.bootAgain();
        lone.await("corosync-quorumtool -s | grep 'Quorate: *Yes'");
        return began;
    }

    private static void put(BootedMachine node, String word) {
        node.await("echo " + word + " | quorate fs put /" + word);
    }

    private void returnsAlone(BootedMachine lone, BootedMachine peer) throws IOException {
        put(peer, "before");
        Instant began = blackoutAndBoot(lone);
        put(lone, "alone");
        note("  " + lone + " writes " + secondsBetween(began, Instant.now()) + " s after power-on");
        awaitAllServices();
        note("  " + lone + " runs all services "
                + secondsBetween(began, log.runs().getLast().first()) + " s after power-on");

        rejoin(peer);
        peer.await("cat /etc/pve/before /etc/pve/alone");
        nodes().forEach(node -> assertThat(node.output("ls /var/lib/pve-cluster/conflicts 2>/dev/null; true"))
                .isEmpty());
        assertNoReset();
    }

    @Test
    @MachineTestStep(from = "services")
    void afterABlackoutTheFirstNodeRunsAllServices() throws IOException {
        returnsAlone(one, two);
    }
}
