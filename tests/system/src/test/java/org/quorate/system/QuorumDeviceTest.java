package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.NodeImplementation.QUORATE;
import static org.quorate.system.RequiredPrograms.requireProgram;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the smallest cluster that survives the loss of a machine: two nodes with Debian's corosync-qdevice, and its
 * corosync-qnetd on a third machine. However one node fails, the other continues and its files stay writable.
 *
 * <p>The services of a machine, which must all work on the survivor, are a list of {@link MachineService}s. To test
 * another service, add it in {@link TwoNodeQdeviceFixture}. It is then killed, suspended and started with its machine, and waited
 * for like the others.
 */
class QuorumDeviceTest extends InteropTest {
    /** The list has one tool for each service of the daemon. */
    private static final List<String> TOOLS = List.of(
            "corosync-quorumtool -s",
            "corosync-cfgtool -s",
            "corosync-cfgtool -n",
            "corosync-cmapctl runtime.votequorum.",
            "corosync-cpgtool");

    private static final String DEVICE_TIMED_OUT = "lost contact with quorum device";
    private static final int TIMES = Integer.getInteger("interop.times", 2);

    @BeforeAll
    static void theDeviceIsInstalled() {
        requireProgram("corosync-qdevice");
        requireProgram("corosync-qnetd");
        requireMount();
    }

    @Test
    void theOtherNodeGoesOn() {
        try (TwoNodeQdeviceFixture machines = new TwoNodeQdeviceFixture("quorum-device", QUORATE, QUORATE)) {
            machines.form();
            strike(machines, MachineFault.KILLED, 1);
            strike(machines, MachineFault.CUT_OFF, 2);
            assertToolsAreAnsweredWhileTheRingWaitsForTheDevice(machines);
        }
    }

    /** corosync answers no client until its new ring has the device's vote. Here that vote is held back, so the answers must come first. */
    private static void assertToolsAreAnsweredWhileTheRingWaitsForTheDevice(TwoNodeQdeviceFixture machines) {
        NodeLog log = machines.node(1).log();
        long waits = log.linesWith("waiting for quorum device").count();
        long synchronizations =
                log.linesWith("Completed service synchronization").count();
        machines.device(1).pause();
        MachineFault.KILLED.strike(machines, 2);
        Deadline.seconds(30)
                .await(
                        "node 1 to wait for its device",
                        () -> log.linesWith("waiting for quorum device").count() > waits,
                        log::toString);
        for (String tool : TOOLS) {
            ExternalCommand.Outcome outcome = machines.node(1).run(tool.split(" "));
            assertThat(outcome.stderr()).as(tool).isEmpty();
            assertThat(outcome.stdout()).as(tool).isNotEmpty();
        }
        assertThat(log.linesWith("Completed service synchronization").count())
                .as("%s", log)
                .isEqualTo(synchronizations);
        machines.device(1).resume();
        machines.awaitAlone(1);
    }

    @Test
    @Tag("soak")
    void theOtherNodeGoesOnEachTime() {
        try (TwoNodeQdeviceFixture machines = new TwoNodeQdeviceFixture("quorum-device-long", QUORATE, QUORATE)) {
            machines.form();
            for (int time = 0; time < TIMES; time++) {
                for (MachineFault fault : MachineFault.values()) {
                    strike(machines, fault, 1);
                    strike(machines, fault, 2);
                }
            }
        }
    }

    private static void strike(TwoNodeQdeviceFixture machines, MachineFault fault, int victim) {
        int survivor = 3 - victim;
        NodeLog log = machines.node(survivor).log();
        long timeouts = log.linesWith(DEVICE_TIMED_OUT).count();
        long begin = System.nanoTime();
        fault.strike(machines, victim);
        machines.awaitAlone(survivor);
        note("node %d %s: node %d continues after %d ms"
                .formatted(
                        victim,
                        fault,
                        survivor,
                        Duration.ofNanos(System.nanoTime() - begin).toMillis()));
        assertThat(log.linesWith(DEVICE_TIMED_OUT).count())
                .as("times that the survivor has waited out the device's timeout:%n%s", log)
                .isEqualTo(timeouts);
        fault.repair(machines, victim);
        machines.awaitBoth();
    }
}
