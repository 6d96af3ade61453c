package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Daemons are dead on two nodes. The third node is healthy and has quorum, so it can become the master, but must take nothing over. */
@Tag("soak")
class HaLeaseKilledDaemonsTest extends HaLeaseTestBase {
    private static final String COROSYNC = "corosync";
    private static final String PMXCFS = "pve-cluster";
    private static final String MANAGER = "quorate-ha";

    /** This outlasts a lock, a lease and a watchdog. */
    private static final Duration OUTAGE = Duration.ofSeconds(150);

    /** A service writes five times a second. A host that is too busy for that during this long would also end the leases. */
    private static final Duration INTERRUPTION = Duration.ofSeconds(6);

    private record Fault(BootedMachine machine, String unit) {}

    @Test
    @MachineTestStep(from = "fiveUnits")
    void servicesRunOnWhereDaemonsAreKilled() {
        assertVirtualMachinesGetNoService();
        addServices();
        BootedMachine master = master();
        assertServicesRunOn(
                List.of(new Fault(busiestFollower(), COROSYNC), new Fault(master, MANAGER), new Fault(master, PMXCFS)));
    }

    /** A stand-in makes the machine virtual. No manager has reported yet, so the other nodes count as being like it. */
    private void assertVirtualMachinesGetNoService() {
        String program = "/usr/bin/systemd-detect-virt";
        one.output("printf '#!/bin/sh\\necho kvm\\n' >/root/kvm && chmod +x /root/kvm");
        one.output("mount --bind /root/kvm " + program + " && ha-manager options --lease-in-vms 0");
        assertThat(one.output("! ha-manager add systemd:" + UNITS.getFirst() + " 2>&1"))
                .contains("these virtual machines", "--lease-in-vms 1");
        one.output("umount " + program + " && ha-manager options " + DEFAULT_TIMES);
    }

    /** Keeps the daemons down, and brings them back. No machine may be reset, and no service may be interrupted. */
    private void assertServicesRunOn(List<Fault> faults) {
        List<String> before = instances();
        faults.forEach(
                fault -> addDropIn(fault.machine(), fault.unit(), "crash", "Restart=no\nRestartForceExitStatus="));
        faults.forEach(fault -> fault.machine().output("systemctl kill --kill-whom=main -s KILL " + fault.unit()));
        Deadline.in(OUTAGE).elapse();
        assertNoReset();
        faults.forEach(fault -> assertThat(fault.machine().output(mainPid(fault.unit())))
                .as("the pid after %s", fault)
                .isEqualTo("0\n"));

        BootedMachine healthy = nodes().stream()
                .filter(node ->
                        faults.stream().noneMatch(fault -> fault.machine().equals(node)))
                .findFirst()
                .orElseThrow();
        assertThat(healthy.output(
                        "! ha-manager confirm-off " + faults.getFirst().machine() + " 2>&1"))
                .contains("the guard of node", "answers");
        assertThat(healthy.output("! pvecm expected 2 --others-are-off 2>&1")).contains("the guard of node", "answers");
        // This also starts a daemon that has exited because of the outage, as systemd would have done.
        faults.forEach(fault -> fault.machine().output("systemctl start " + fault.unit()));
        assertOneCluster(one, two, three);
        awaitAllServices();
        assertUndisturbed(before);

        Duration longestGap = log.runs().stream()
                .map(ServiceLog.Run::longestGap)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        note("  the longest gap in the services' log is " + longestGap.toMillis() + " ms");
        assertThat(longestGap).isLessThan(INTERRUPTION);
    }
}
