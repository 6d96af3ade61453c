package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A running cluster of Debian's corosync and Pacemaker migrates to the package and back, one machine at a time. */
@Tag("soak")
class PackageSwapTest extends BootedMachinesTestBase {
    private static final String TO_THE_PACKAGE =
            "apt-get install -y /media/quorate.deb && corosync -v | grep Quorate && ! systemctl is-active pve-cluster";

    void debiansCluster() {
        String nodes = IntStream.rangeClosed(1, 3)
                .mapToObj(id -> "node {\nname: pvhp%1$d\nnodeid: %1$d\nring0_addr: 10.77.0.%1$d\n}\n".formatted(id))
                .collect(Collectors.joining());
        MachinePool.inParallel(
                room.all(),
                machine -> machine.output(
                        "mkdir -p /etc/corosync; yes | head -c 256 >/etc/corosync/authkey;"
                                + "echo 'totem {\nversion: 2\ncluster_name: ha\nsecauth: on\n}\nquorum {\nprovider: corosync_votequorum\n}\nnodelist {\n"
                                + nodes + "}' >/etc/corosync/corosync.conf;"
                                + "apt-get install -y -o Dpkg::Options::=--force-confold corosync pacemaker pacemaker-cli-utils"));
        one.await("crm_attribute -n stonith-enabled -v false");
        one.output(
                "cibadmin -C -o resources -X '<primitive id=\"thing\" class=\"ocf\" provider=\"pacemaker\" type=\"Dummy\"/>'");
        awaitAll();
    }

    void clusterOnThePackage() {
        debiansCluster();
        onEach(TO_THE_PACKAGE);
    }

    @Test
    @MachineTestStep(from = "debiansCluster", to = "clusterOnThePackage")
    @Order(1)
    void itMovesToThePackage() {
        onEach(TO_THE_PACKAGE);
        three.output(
                "dpkg --purge corosync; test -s /etc/corosync/corosync.conf && test -s /etc/corosync/authkey && systemctl enable corosync && systemctl restart corosync");
        awaitAll();
    }

    @Test
    @MachineTestStep(from = "clusterOnThePackage", to = "clusterOnThePackage")
    @Order(2)
    void thePackageIsInstalledOverItself() {
        onEach("dpkg -i /media/quorate.deb");
    }

    @Test
    @MachineTestStep(from = "clusterOnThePackage")
    @Order(3)
    void itMovesBack() {
        onEach(
                "rm /etc/apt/preferences.d/quorate.pref && apt-get install -y -o Dpkg::Options::=--force-confold corosync && dpkg --purge quorate && ! corosync -v | grep Quorate && systemctl is-enabled corosync");
    }

    /**
     * Runs a command line on each machine in turn. Meanwhile the next machine must keep its quorum, and the resource
     * must run.
     */
    private void onEach(String line) {
        String losses = "journalctl -u corosync | grep -c non-primary; true";
        for (int number = 1; number <= 3; number++) {
            BootedMachine next = room.machine(number % 3 + 1);
            String before = next.output(losses);
            room.machine(number).output("systemctl stop pacemaker && " + line);
            next.await("crm_resource -r thing -W | grep 'is running on'");
            room.machine(number).output("systemctl start pacemaker");
            awaitAll();
            assertThat(next.output(losses)).isEqualTo(before);
        }
    }

    private void awaitAll() {
        room.all()
                .forEach(machine -> machine.await(
                        "crm_mon -1 | grep -cE 'Online: . pvhp1 pvhp2 pvhp3|thing.*Started|Failed' | grep -qx 2"));
    }
}
