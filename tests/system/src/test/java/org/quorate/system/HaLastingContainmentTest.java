package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A guest is started behind the manager's back. Proxmox's modules and QEMU are stand-ins; systemd and the cgroups are real. */
@Tag("soak")
class HaLastingContainmentTest extends HaLeaseTestBase {
    private static final String RUNS = "grep -qs qemu-server/100.pid /proc/$(cat /run/qemu-server/100.pid)/cmdline";
    private static final String CONTAINMENTS = "$(journalctl -q -b -u watchdog-mux | grep -c 'are contained')";

    /** This start needs neither systemd nor the guest's file. */
    private static final String START_BY_HAND = """
            scope=$(findmnt -n -f -t cgroup2 -o TARGET)/qemu.slice/100.scope
            mkdir -p /run/qemu-server $scope && echo $$ >$scope/cgroup.procs &&
            exec qemu-system-x86_64 -pidfile /var/run/qemu-server/100.pid -qmp unix:/var/run/qemu-server/100.qmp
            """;

    void oneGuest() throws IOException {
        threeNodes();
        installProxmoxStandIns();
        nodes().forEach(node -> node.output(
                "sed /^alarm/d /media/perl/bin/fake-guest | install /dev/stdin /usr/bin/qemu-system-x86_64"));
        two.output("mkdir -p /etc/pve/local/qemu-server && echo 'cores: 1' >/etc/pve/local/qemu-server/100.conf");
        two.output("ha-manager options " + clusterOptions() + " && ha-manager add vm:100");
        two.await(RUNS);
        two.await(HaTestService.isLeased(two));
    }

    private static void startByHand(BootedMachine machine) {
        machine.output("setsid --fork sh -c '" + START_BY_HAND + "' >/dev/null 2>&1");
    }

    @Test
    @MachineTestStep(from = "oneGuest", to = "oneGuest")
    @Order(1)
    void aSecondCopyIsKilled() {
        startByHand(one);
        one.await("journalctl -q -u quorate-ha | grep -q 'killing the second copy of vm:100'");
        one.await("! " + RUNS);
        two.output(RUNS);
    }

    @Test
    @MachineTestStep(from = "oneGuest", to = "oneGuest")
    @Order(2)
    void aGuestStartsInPlaceAfterAnOutageHasKilledItsBackup() {
        two.output("systemd-run --unit=backup perl /usr/share/perl5/bin/vzdump 'sleep 999' 100 101");
        two.await("grep -q 'lock: backup' /etc/pve/local/qemu-server/100.conf");
        nodes().forEach(BootedMachine::unplug);
        two.await("[ " + CONTAINMENTS + " = 1 ]");
        two.await("! systemctl is-active backup");
        Deadline.seconds(5).elapse();
        refused(two, "perl -MPVE::QemuServer -e 'PVE::QemuServer::launch(100)'");
        assertThat(guardLog(two)).contains("task UPID:").doesNotContain("come back");

        nodes().forEach(BootedMachine::plug);
        two.await(RUNS);
        assertThat(two.output("cat /etc/pve/local/qemu-server/100.conf")).isEqualTo("cores: 1\n");
        assertNoReset();
    }

    @Test
    @MachineTestStep(from = "oneGuest")
    @Order(3)
    void aGuestThatComesBackIsKilledAndItsSecondReturnResetsTheNode() {
        int before = Integer.parseInt(two.output("echo " + CONTAINMENTS).strip());
        two.unplug();
        two.await("[ " + CONTAINMENTS + " = " + (before + 1) + " ]");
        Deadline.in(FAILOVER_TIME).elapse();
        startByHand(two);
        two.await("[ " + CONTAINMENTS + " = " + (before + 2) + " ]");
        two.output("! " + RUNS);
        assertThat(guardLog(two)).contains("vm:100 has come back");
        assertNoReset();

        startByHand(two);
        Deadline.in(FAILOVER_TIME).await("the reset", two::wasReset, () -> guardLog(two));
    }
}
