package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What the HA manager and systemd do with each other on one node. The first machine is a cluster of its own with a lease,
 * and the second is a node of Proxmox VE made of stand-ins, with a lock.
 */
@Tag("soak")
class HaUnitsTest extends BootedMachinesTestBase {
    private static final String PROXMOX_HA = "/usr/lib/quorate/bin/proxmox-ha";
    private static final String DROP_IN = "/etc/systemd/system/web.service.d/zz-quorate-ha.conf";
    private static final String INVOCATION = "systemctl is-active web && systemctl show -p InvocationID web";

    /** This file exists while the guard protects the services with a lease. */
    private static final String LEASE_MARKER = "/run/quorate/guard/leased";

    private static final String GUARDED = "test -e MARKER && grep -q '\"running\":1' /etc/pve/ha/manager_status"
            + " && ! grep -q '\"freeze\"' /etc/pve/ha/manager_status && grep -q '\"state\":\"active\"' /etc/pve/local/lrm_status";

    private static final String LEASED = GUARDED.replace("MARKER", LEASE_MARKER);
    private static final String LOCKED = GUARDED.replace("MARKER", "/run/watchdog-mux.active");

    /** The service leaves a child behind, and notes at each stop whether the watchdog is still armed. */
    private static final String UNITS = """
            cd /etc/systemd/system
            cat >web.service <<'END'
            [Service]
            ExecStart=/bin/sh -c 'sleep 4711 & exec sleep infinity'
            ExecStopPost=/bin/sh -c 'ls -d MARKER >>/root/stops 2>&1; sync /root/stops'
            KillMode=process
            Restart=always
            [Install]
            WantedBy=multi-user.target
            END
            printf '[Socket]\\nListenFIFO=/run/web.fifo\\n' >web.socket
            printf '[Unit]\\nRequires=web.service\\nAfter=web.service\\n[Service]\\nExecStart=/bin/true\\n' >user.service
            systemctl enable --now web
            """;

    void unmanagedService() {
        MachinePool.install(one);
        one.output("pvecm create testcluster" + links(one));
        assertOneCluster(one);
        one.output(UNITS.replace("MARKER", LEASE_MARKER));
    }

    void managedService() {
        unmanagedService();
        manage(one, LEASED);
    }

    /** A running service is adopted without a restart. */
    private void manage(BootedMachine machine, String isGuarded) {
        String before = machine.output(INVOCATION);
        machine.output("quorate ha-manager options --failover-time 20 --lease-in-vms 1");
        machine.output("quorate ha-manager add systemd:web.service");
        machine.await(isGuarded);
        assertThat(machine.output(INVOCATION)).isEqualTo(before);
    }

    @Test
    @MachineTestStep(from = "unmanagedService", to = "managedService")
    @Order(1)
    void nothingRunsOrIsArmedUntilTheFirstResource() {
        one.output("! pidof quorate-ha && ! pidof watchdog-mux");
        assertThat(one.watchdogEvents()).isEmpty();
        manage(one, LEASED);
        assertThat(one.watchdogEvents()).containsExactly("armed");
    }

    @Test
    @MachineTestStep(from = "managedService", to = "managedService")
    @Order(2)
    void onlyTheManagerStartsTheUnit() {
        one.output("ha-manager set systemd:web.service --state stopped");
        one.await("! systemctl is-active web && ! pidof sleep");
        assertThat(refused(one, "systemctl start web")).contains("Assertion failed");
        assertThat(refused(one, "systemctl start user")).contains("dependency");
        one.output("systemctl start web.socket && echo hello >/run/web.fifo");
        one.await("systemctl is-failed web.socket");
        one.output("! pidof sleep");
        assertThat(one.output("systemctl show -p Restart web")).isEqualTo("Restart=no\n");

        one.output("ha-manager set systemd:web.service --state started");
        one.await(INVOCATION + " && " + LEASED);
    }

    @Test
    @MachineTestStep(from = "managedService", to = "managedService")
    @Order(3)
    void aStoppedManagerEndsTheProtectionAndStaysStopped() {
        String before = one.output(INVOCATION);
        one.output("systemctl stop quorate-ha");
        one.await("! test -e " + LEASE_MARKER);
        one.output("systemctl stop watchdog-mux");
        assertThat(one.watchdogEvents()).endsWith("disarmed");
        Deadline.seconds(5).elapse();
        one.output("! systemctl is-active quorate-ha && systemctl start quorate-ha");
        one.await(LEASED);
        assertThat(one.output(INVOCATION)).isEqualTo(before);
    }

    /** systemd holds the start of corosync back until the manager has stopped, and the manager needs corosync to stop. */
    @Test
    @MachineTestStep(from = "managedService", to = "managedService")
    @Order(3)
    void allDaemonsRestartInOneCommand() {
        String before = one.output(INVOCATION);
        for (String units : List.of("corosync pve-cluster quorate-ha", "quorate-ha pve-cluster corosync")) {
            one.output("systemctl restart " + units);
            one.await(LEASED);
        }
        assertThat(one.output(INVOCATION)).isEqualTo(before);
        assertThat(one.watchdogEvents()).doesNotContain("expired");
    }

    @Test
    @MachineTestStep(from = "managedService", to = "managedService")
    @Order(4)
    void theUnitStopsUnderTheWatchdogAtAShutdownAndIsBlockedAtABootWithoutQuorum() throws IOException {
        one.run("rm -f /root/stops; systemctl mask corosync; systemctl poweroff");
        Deadline.seconds(80).await("the shutdown", () -> !one.isOn());
        assertThat(one.watchdogEvents()).endsWith("disarmed").doesNotContain("expired");

        one.bootAgain();
        assertThat(one.output("cat /root/stops")).isEqualTo(LEASE_MARKER + "\n");
        one.await("systemctl is-active quorate-ha");
        one.output("! pidof sleep && ! test -e " + LEASE_MARKER);
        one.output("systemctl unmask corosync && systemctl start corosync");
        one.await(INVOCATION + " && " + LEASED);
    }

    @Test
    @MachineTestStep(from = "managedService", to = "managedService")
    @Order(5)
    void anIgnoredUnitIsFreeAndRunsOn() {
        String before = one.output(INVOCATION);
        one.output("ha-manager set systemd:web.service --state ignored");
        one.await("! systemctl show -p DropInPaths web | grep quorate");
        assertThat(one.output(INVOCATION)).isEqualTo(before);

        one.output("systemctl restart web && ha-manager set systemd:web.service --state started");
        one.await("test -e " + DROP_IN + " && " + LEASED);
    }

    @Test
    @MachineTestStep(from = "managedService")
    @Order(6)
    void removingThePackageStopsTheUnitAndDisarmsTheDevice() {
        one.output("apt-get -y purge quorate");
        one.output("! pidof sleep && ! pidof quorate-ha && ! pidof watchdog-mux && ! systemctl start web");
        assertThat(one.watchdogEvents()).endsWith("disarmed").doesNotContain("expired");
    }

    @Test
    @MachineTestStep(from = "managedService")
    @Order(6)
    void removingThePackageStopsAUnitThatWasLeftPaused() {
        one.output("systemctl stop quorate-ha && systemctl is-active web");
        one.output("apt-get -y purge quorate");
        one.output("! systemctl is-active web");
    }

    @Test
    @MachineTestStep(from = "bare")
    @Order(7)
    void proxmoxKeepsItsManagerUntilTheOperatorOptsInAndCanGoBack() throws IOException {
        String units = "systemctl cat pve-ha-lrm pve-ha-crm watchdog-mux";
        String theirs = two.output(withStandIns() + """
                install_proxmox >&2
                for name in pve-ha-crm watchdog-mux; do unit_of $name >/lib/systemd/system/$name.service; done
                printf '[Unit]\\nConditionPathExists=/etc/corosync/corosync.conf\\n' >>/lib/systemd/system/corosync.service
                systemctl daemon-reload; systemctl start pve-ha-crm watchdog-mux
                """ + units);
        two.output("apt-get -y install /media/quorate-proxmox.deb && " + ProxmoxTestBase.RESTART);
        assertThat(two.output(units)).isEqualTo(theirs);
        assertThat(two.output(PROXMOX_HA + " status")).isEqualTo("proxmox\n");

        // Without a usable device, the switch is rolled back.
        assertThat(refused(two, "mount --bind /dev/null /dev/watchdog; " + PROXMOX_HA + " enable"))
                .contains("back on Proxmox's");
        assertThat(two.output("umount /dev/watchdog; " + units)).isEqualTo(theirs);

        two.output(PROXMOX_HA + " enable && echo 'crs: ha=static' >/etc/pve/datacenter.cfg");
        two.output(UNITS.replace("MARKER", LEASE_MARKER));
        // This node is in no cluster, and so has no lease.
        manage(two, LOCKED);
        assertThat(two.output("journalctl -u pve-ha-lrm"))
                .contains("using scheduler mode 'static'")
                .doesNotContain("ERROR", "pmxcfs did not answer");
        String before = two.output(INVOCATION);
        two.output("dpkg -i /media/quorate-proxmox.deb && " + ProxmoxTestBase.RESTART);
        two.await(LOCKED);

        assertThat(refused(two, PROXMOX_HA + " disable")).contains("remove them first");
        two.output("quorate ha-manager remove systemd:web.service");
        two.await("! test -e " + DROP_IN);
        two.output("apt-get -y remove quorate-proxmox && systemctl is-active pve-ha-lrm && ! pidof quorate-ha");
        assertThat(two.output(units)).isEqualTo(theirs);
        assertThat(two.output(INVOCATION)).isEqualTo(before);
        assertThat(two.watchdogEvents()).endsWith("disarmed").doesNotContain("expired");
    }
}
