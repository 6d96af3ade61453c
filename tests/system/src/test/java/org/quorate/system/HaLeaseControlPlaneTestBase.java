package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The base class of the tests in which corosync, pmxcfs or the manager is down for minutes while the guards run. Each such test has
 * a class of its own, so that they can run at the same time.
 */
abstract class HaLeaseControlPlaneTestBase extends HaLeaseTestBase {
    static final String COROSYNC = "corosync";
    static final String PMXCFS = "pve-cluster";
    static final String MANAGER = "quorate-ha";

    /** This outlasts a lock, a lease and a watchdog. */
    private static final Duration OUTAGE = Duration.ofSeconds(150);

    /** A service writes five times a second. A host that is too busy for that during this long would also end the leases. */
    private static final Duration INTERRUPTION = Duration.ofSeconds(6);

    enum Signal {
        KILL,
        STOP
    }

    record Fault(BootedMachine machine, String unit, Signal signal) {}

    /** systemd would replace a stopped daemon, and applies a change of {@code WatchdogSec} only at the next start. */
    @Override
    void threeNodes() throws IOException {
        super.threeNodes();
        for (BootedMachine machine : room.all()) {
            Stream.of(COROSYNC, PMXCFS, MANAGER).forEach(unit -> addDropIn(machine, unit, "stall", "WatchdogSec=0"));
            machine.output("systemctl restart " + PMXCFS + ' ' + COROSYNC);
        }
        assertOneCluster(one, two, three);
    }

    /** Keeps the daemons down, and brings them back. No machine may be reset, and no service may be interrupted. */
    void assertServicesRunOn(List<Fault> faults) {
        List<String> before = instances();
        faults.forEach(
                fault -> addDropIn(fault.machine(), fault.unit(), "crash", "Restart=no\nRestartForceExitStatus="));
        faults.forEach(fault ->
                fault.machine().output("systemctl kill --kill-whom=main -s " + fault.signal() + ' ' + fault.unit()));
        Deadline.in(OUTAGE).elapse();
        assertNoReset();
        faults.forEach(HaLeaseControlPlaneTestBase::assertIsDown);

        // A stopped daemon continues first, because the start of another one may wait for it.
        faults.stream()
                .filter(fault -> fault.signal() == Signal.STOP)
                .forEach(fault -> fault.machine().output("systemctl kill --kill-whom=main -s CONT " + fault.unit()));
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

    private static void assertIsDown(Fault fault) {
        String pid = fault.machine().output(mainPid(fault.unit())).strip();
        if (fault.signal() == Signal.KILL) {
            assertThat(pid).as("the pid after %s", fault).isEqualTo("0");
        } else {
            assertThat(fault.machine().output("ps -o state= -p " + pid))
                    .as("the state after %s", fault)
                    .startsWith("T");
        }
    }
}
