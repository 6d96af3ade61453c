package org.quorate.system;

import static org.quorate.system.Kind.QUORATE;

import java.time.Duration;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The smallest cluster that outlives a machine: two nodes, Debian's corosync-qdevice on both, and its corosync-qnetd on a third
 * machine. Whatever becomes of one node, the other goes on, and its files can be written.
 *
 * <p>What runs on a machine, and what of it must work on the one that is left, is a list of {@link MachinePart}s: to have more
 * proven, add one in {@link TwoMachines}. It dies, hangs and starts with its machine, and is waited for as the others are.
 */
class QuorumDeviceTest extends InteropTest {
    /** From the fault on until everything works at the other node. */
    private static final Duration GOES_ON = Duration.ofSeconds(10);

    private static final long ANSWER_MILLIS = 1000;
    private static final int TIMES = Integer.getInteger("interop.times", 20);

    @BeforeAll
    static void theDeviceIsInstalled() {
        requireProgram("corosync-qdevice");
        requireProgram("corosync-qnetd");
        requireMount();
    }

    @Test
    void theOtherNodeGoesOn() {
        SoftAssertions all = new SoftAssertions();
        try (TwoMachines machines = new TwoMachines("quorum-device", QUORATE, QUORATE)) {
            machines.form();
            strike(machines, MachineFault.KILLED, 1, all);
            strike(machines, MachineFault.CUT_OFF, 2, all);
        }
        all.assertAll();
    }

    @Test
    @Tag("soak")
    void theOtherNodeGoesOnEachTime() {
        SoftAssertions all = new SoftAssertions();
        try (TwoMachines machines = new TwoMachines("quorum-device-long", QUORATE, QUORATE)) {
            machines.form();
            for (int time = 0; time < TIMES; time++) {
                for (MachineFault fault : MachineFault.values()) {
                    strike(machines, fault, 1, all);
                    strike(machines, fault, 2, all);
                }
            }
        }
        all.assertAll();
    }

    private static void strike(TwoMachines machines, MachineFault fault, int victim, SoftAssertions all) {
        int survivor = 3 - victim;
        String story = "node " + victim + " " + fault + ": ";
        try (ClientCalls calls = new ClientCalls(machines.node(survivor))) {
            long begin = System.nanoTime();
            fault.strike(machines, victim);
            machines.awaitAlone(survivor);
            Duration after = Duration.ofNanos(System.nanoTime() - begin);
            story += "node " + survivor + " goes on after " + after.toMillis() + " ms; " + calls;
            all.assertThat(after).as(story).isLessThan(GOES_ON);
            all.assertThat(calls.slowestMillis()).as(story).isLessThan(ANSWER_MILLIS);
        }
        note(story);
        fault.repair(machines, victim);
        machines.awaitBoth();
    }
}
