package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/**
 * Three nodes of Proxmox VE get the package for it. They have Debian's corosync, stand-ins for Proxmox's other packages, and the default
 * rules of pve-firewall. The ring has a network of its own.
 */
abstract class ProxmoxTestBase extends BootedMachinesTestBase {
    static final String RESTART = "/usr/lib/quorate/bin/restart-daemons";

    private static final String INSTALL = "apt-get -y install /media/quorate-proxmox.deb";
    private static final String DAEMONS = "systemctl show -p InvocationID corosync pve-cluster";
    static final String RUNS_QUORATE = "grep -qs org.quorate /proc/$(pidof corosync)/cmdline";
    private static final String STILL_PROXMOX = "QR-SVC-021";
    static final String LOSSES = "journalctl -u corosync | grep -c non-primary; true";

    private String standIns = "";
    private String filesOfProxmox = "";

    /** Returns the release of Proxmox VE that the nodes begin with, as {@code stand-ins.sh} names it. */
    abstract String proxmox();

    void proxmoxCluster() throws IOException {
        standIns = withStandIns();
        String nodes = IntStream.rangeClosed(1, 3)
                .mapToObj(id -> "node {\nname: pvhp%1$d\nnodeid: %1$d\nquorum_votes: 1\nring0_addr: 10.77.1.%1$d\n}\n"
                        .formatted(id))
                .collect(Collectors.joining());
        MachinePool.inParallel(
                room.all(),
                machine -> machine.output(standIns
                        + "mkdir -p /etc/corosync; head -c 256 /dev/zero >/etc/corosync/authkey; echo 'totem {\nversion: 2\ncluster_name: pve\n"
                        + "  config_version: 1\nsecauth: on\n}\nquorum {\nprovider: corosync_votequorum\n}\nnodelist {\n"
                        + nodes
                        + "}' >/etc/corosync/corosync.conf; apt-get -y install -o Dpkg::Options::=--force-confold corosync;"
                        + "install_proxmox_above_corosync " + proxmox() + "; start_pve_firewall"));
        one.await("corosync-quorumtool -s | grep -q '^Nodes: *3$'");
        filesOfProxmox = one.output(standIns + "files_of_proxmox");
    }

    void switched() throws IOException {
        proxmoxCluster();
        switchAllNodes();
    }

    /** The firewall admits ssh only on the management network, and the host keys are only in /etc/pve. */
    @Test
    @MachineTestStep(from = "proxmoxCluster", to = "proxmoxCluster")
    @Order(0)
    void theDoctorAloneReachesAllNodesAsProxmoxDoes() {
        String key = one.output("ssh-keygen -q -t ed25519 -N '' -f ~/.ssh/id_ed25519; cat ~/.ssh/id_ed25519.pub");
        StringJoiner members = new StringJoiner(",", "{\"nodelist\":{", "}}");
        for (BootedMachine other : List.of(two, three)) {
            String hostKey = other.output(
                    "mkdir -p ~/.ssh; echo '" + key + "' >~/.ssh/authorized_keys; cat /etc/ssh/ssh_host_rsa_key.pub");
            one.output("mkdir -p /etc/pve/nodes/%1$s; echo '%1$s %2$s' >/etc/pve/nodes/%1$s/ssh_known_hosts"
                    .formatted(other, hostKey));
            members.add("\"%s\":{\"ip\":\"%s\"}".formatted(other, other.address(0)));
        }
        String before = one.output(DAEMONS);
        one.output("echo '" + members + "' >/etc/pve/.members; apt-get -y install /media/quorate-doctor.deb");

        String report = one.run("quorate-doctor 2>&1").stdout();

        note(report);
        assertThat(report)
                .contains("on 3 of 3 nodes", "the package for it is quorate-proxmox")
                .doesNotContain("quorate-api", STILL_PROXMOX);
        assertThat(one.output(DAEMONS)).isEqualTo(before);
        one.output("! test -e ~/.ssh/known_hosts && rm -r /etc/pve ~/.ssh/id_ed25519*");
        List.of(two, three).forEach(other -> other.output("rm ~/.ssh/authorized_keys"));
        assertNothingIsLost();
    }

    @Test
    @MachineTestStep(from = "proxmoxCluster", to = "proxmoxCluster")
    @Order(1)
    void thePlainPackageIsRefused() {
        String before = one.output(DAEMONS);
        assertThat(refused(one, "apt-get -y install /media/quorate.deb"))
                .containsIgnoringCase("install-quorate-proxmox");
        assertThat(one.output(DAEMONS + "; dpkg --configure -a >&2")).isEqualTo(before);
        assertNothingIsLost();
    }

    @Test
    @MachineTestStep(from = "proxmoxCluster", to = "switched")
    @Order(2)
    void switchOneAtATime() {
        switchAllNodes();
    }

    private void switchAllNodes() {
        for (BootedMachine machine : room.all()) {
            BootedMachine other = machine.equals(one) ? two : one;
            String losses = other.output(LOSSES);
            // The stand-in for pmxcfs mounts nothing, so the package cannot rule out that HA is in use.
            machine.output(INSTALL);
            if (machine.equals(one)) {
                one.await("quorate doctor | grep " + STILL_PROXMOX);
            }
            machine.output(RESTART + " && " + RUNS_QUORATE);
            machine.await("corosync-quorumtool -s | grep -q '^Nodes: *3$' && touch /etc/pve/word");
            machine.output("quorate pvecm updatecerts");
            assertThat(other.output(LOSSES)).isEqualTo(losses);
        }
        assertOneCluster(one, two, three);
        assertNothingIsLost();
    }

    @Test
    @MachineTestStep(from = "switched", to = "switched")
    @Order(3)
    void doctorHistoryDashboardAndMetricsSeeAllNodesThroughTheFirewall() {
        one.await("setpriv --reuid nobody quorate doctor --cluster | grep 'on 3 of 3 nodes'");
        assertThat(one.run("setpriv --reuid nobody quorate doctor --cluster").stdout())
                .doesNotContain("genuine");
        assertThat(one.output("quorate history")).contains("pvhp2", "pvhp3");
        assertThat(two.output("curl -fsk https://10.77.0.1:5999/metrics")).contains("peer=\"pvhp3\"");
        two.await("curl -sNk -m 8 https://10.77.0.1:5999/events | grep -m 1 'All 3 nodes'");
        assertThat(two.output("quorate pvesh get /nodes/pvhp3/network")).contains("10.77.0.3");
        one.output("! test -e /root/.ssh/authorized_keys2");

        three.output("echo LISTEN_IP=10.77.0.3 >/etc/default/pveproxy");
        three.await("[ $(ss -Hltn sport 5999 | grep -c -v -e 10.77.0.3 -e 127.0.0.1) = 0 ]");
        one.await("setpriv --reuid nobody quorate doctor --cluster | grep 'on 3 of 3 nodes'");
        // Behind a reverse proxy, the node's other addresses serve only the nodes.
        three.output("echo LISTEN_IP=127.0.0.1 >/etc/default/pveproxy");
        three.await("ss -Hltn sport 5999 | grep 10.77.1.3");
        one.await("curl -fsk https://10.77.0.3:5999/openapi.json");
        String asStranger = "curl -fsk -m 10 --interface 127.0.0.1 https://10.77.0.3:5999/openapi.json";
        three.output("! " + asStranger + " && rm /etc/default/pveproxy");
        three.await(asStranger);
    }

    @Test
    @MachineTestStep(from = "switched", to = "switched")
    @Order(4)
    void theDoctorNamesAnotherNodeThatStillRunsProxmoxsCorosync() {
        three.output("mkdir -p /run/systemd/system/corosync.service.d; cd /run/systemd/system/corosync.service.d;"
                + ": >quorate.conf && systemctl daemon-reload && systemctl restart corosync && rm quorate.conf"
                + " && systemctl daemon-reload && ! " + RUNS_QUORATE);
        assertOneCluster(one, two, three);
        one.await("quorate doctor --cluster | grep -A 12 'pvhp3.* still runs Proxmox.s corosync' | grep " + RESTART);

        // The stand-in for pveproxy completes no handshake, so the doctor could not verify the nodes.
        room.all().forEach(machine -> machine.output("systemctl stop pveproxy"));
        one.await("quorate rolling restart --dry-run --nodes pvhp3");
        one.output("quorate rolling restart --yes --nodes pvhp3");
        room.all().forEach(machine -> machine.output("systemctl start pveproxy"));

        three.output(RUNS_QUORATE);
        assertThat(one.run("quorate doctor --cluster").stdout())
                .contains("on 3 of 3 nodes")
                .doesNotContain(STILL_PROXMOX);
    }

    @Test
    @MachineTestStep(from = "switched", to = "switched")
    @Order(5)
    void upgradesOfTheirsAndOursKeepQuorate() {
        String losses = two.output(LOSSES);
        one.output(
                standIns + "build_pve_cluster " + proxmox().charAt(0) + ".1.9; dpkg -i /root/stand-ins/pve-cluster.deb;"
                        + "dpkg --force-confold -i /var/cache/apt/archives/corosync_*.deb");
        assertOneCluster(one, two, three);
        one.output(RUNS_QUORATE);
        String before = one.output(DAEMONS);
        one.output("dpkg -i /media/quorate-proxmox.deb && touch /etc/pve/word && " + RUNS_QUORATE);
        assertThat(one.output(DAEMONS).lines().filter(line -> !line.isEmpty())).noneMatch(before::contains);
        assertThat(two.output(LOSSES)).isEqualTo(losses);
        assertNothingIsLost();
    }

    @Test
    @MachineTestStep(from = "switched", to = "switched")
    @Order(6)
    void withHaNothingIsRestartedUnlessEveryWatchdogIsSafe() {
        one.output(
                "mkdir -p /etc/pve/ha; echo 'vm: 100' >/etc/pve/ha/resources.cfg; touch /root/ha; systemctl restart pve-ha-lrm");
        // The watchdog of the second node is not armed, but it could be at any moment.
        for (BootedMachine machine : List.of(one, two)) {
            String before = machine.output(DAEMONS);
            assertThat(machine.output("dpkg -i /media/quorate-proxmox.deb")).contains(RESTART);
            assertThat(machine.output(DAEMONS)).isEqualTo(before);
        }
        String before = one.output(DAEMONS);
        three.output("systemctl stop corosync");
        one.await("corosync-quorumtool -s | grep -q '^Nodes: *2$'");
        for (String line : List.of(RESTART, "apt-get -y remove quorate-proxmox")) {
            assertThat(refused(one, line)).contains("the other nodes would lose quorum");
        }
        three.output("systemctl start corosync");
        assertOneCluster(one, two, three);
        assertThat(refused(two, "systemctl stop pve-ha-lrm; mkdir /run/watchdog-mux.active; " + RESTART))
                .contains("the watchdog is still armed");
        two.output("rmdir /run/watchdog-mux.active");
        assertThat(one.output(DAEMONS)).isEqualTo(before);

        // The unit depends on corosync as corosync-qdevice does. The script's output fails as that of a lost terminal
        // does.
        one.output(
                "printf '[Unit]\\nRequires=corosync.service\\n[Service]\\nExecStart=sleep infinity\\n' >/run/systemd/system/companion.service;"
                        + "systemctl start companion && " + RESTART + " >/dev/full 2>&1");
        one.output("test -d /run/watchdog-mux.active && touch /etc/pve/word && systemctl is-active companion");
        assertThat(one.output(DAEMONS)).isNotEqualTo(before);
    }

    @Test
    @MachineTestStep(from = "switched", to = "switched")
    @Order(7)
    void removalIsRefusedWhileTheDatabaseCannotBeCompleted() {
        two.output(
                "cd /var/lib; systemctl stop pve-cluster && cp -a pve-cluster /root && mount -t tmpfs -o size=50m state pve-cluster"
                        + " && cp -a /root/pve-cluster . && systemctl start pve-cluster");
        two.await("head -c 900000 /dev/urandom >/root/large && cp /root/large /etc/pve/large");
        assertThat(refused(two, "cat /dev/zero >/var/lib/pve-cluster/filler; apt-get -y remove quorate-proxmox"))
                .contains("config.db may lack");
        two.output("rm /var/lib/pve-cluster/filler; systemctl reset-failed; systemctl restart pve-cluster && "
                + RUNS_QUORATE);
        two.await("cmp /root/large /etc/pve/large");
        assertOneCluster(one, two, three);
    }

    @Test
    @MachineTestStep(from = "switched")
    @Order(8)
    void removalGoesBackWithACompleteDatabase() {
        String losses = two.output(LOSSES);
        // A killed pmxcfs leaves the change in its write-ahead log.
        one.output("echo last >/etc/pve/last-word && systemctl kill -s KILL pve-cluster; systemctl stop pve-cluster");
        // The directory is what Quorate's HA manager has left in an earlier boot.
        assertThat(one.output("mkdir -p /var/lib/quorate/ha; apt-get -y purge quorate-proxmox"))
                .doesNotContain("HA leases");
        one.await("corosync-quorumtool -s | grep -q '^Nodes: *3$'");
        one.output("! " + RUNS_QUORATE
                + " && ! pidof pmxcfs quorate-api && systemctl is-active pve-cluster pveproxy pve-ha-lrm");
        assertThat(one.output(
                        "sqlite3 /var/lib/pve-cluster/config.db \"select data from tree where name = 'last-word'\""))
                .startsWith("last");
        assertThat(one.output("systemctl cat corosync pve-cluster")).doesNotContainIgnoringCase("quorate");
        assertThat(two.output(LOSSES)).isEqualTo(losses);
        assertNothingIsLost();
    }

    private void assertNothingIsLost() {
        assertThat(
                        one.output(
                                standIns
                                        + "files_of_proxmox; dpkg --audit; dpkg-query -W -f '${db:Status-Status}' proxmox-ve | grep -qx installed"))
                .isEqualTo(filesOfProxmox);
    }
}
