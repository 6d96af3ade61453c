package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the less common operations on a cluster of machines. The steps include those of {@link LiveDoctorDrillSteps}. */
class ClusterOperationsTest extends LiveDoctorDrillSteps {
    private static final String PASSWORD = "--data-urlencode 'password=" + BootedMachine.PASSWORD + "'";

    private int upgrades;

    @Test
    @MachineTestStep(from = "installed", to = "oneNode")
    @Order(1)
    void aClusterIsCreatedAsTheGuiWould() {
        task(one, "/cluster/config -d clustername=lab");
        assertOneCluster(one);
    }

    @Test
    @MachineTestStep(from = "oneNode", to = "oneNode")
    @Order(2)
    @Tag("soak")
    void everyOtherCauseOfARefusedJoinIsNamed() {
        assertRefused(two, add(two) + " --fingerprint " + "AB:".repeat(31) + "AB", "Fingerprint not verified");
        assertRefused(two, add(two) + " --nodeid 1", "nodeid 1 already used by node 'pvhp1'");
        assertRefused(two, add(two) + " --link1 10.77.1.1 --force", "address '10.77.1.1' already used");
        assertRefused(
                two,
                "echo '10.77.0.2 pvhp1' >/tmp/hosts; "
                        + add(two).replace(
                                        "pvecm",
                                        "unshare -um sh -c 'hostname pvhp1; mount --bind /tmp/hosts /etc/hosts; exec \"$@\"' - pvecm"),
                "can't add existing node 'pvhp1'");
        assertRefused(
                two,
                add(two).replace(
                                "pvecm",
                                "FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0 faketime -m -f +10m pvecm"),
                "clock of pvhp1: differs by");
        assertRefused(
                two,
                add(two).replace(
                                "pvecm",
                                "unshare -m sh -c 'mount -t tmpfs -o size=4k full /var/lib/pve-cluster; echo >/var/lib/pve-cluster/config.db; exec \"$@\"' - pvecm"),
                "/var/lib/pve-cluster is full");

        two.network().setMtu(0, 1400);
        assertRefused(two, add(two), "link 0 from pvhp1: 1500 bytes (that node's MTU) do not arrive");
        two.network().setMtu(0, 1500);
        one.network().filterInput(List.of("udp dport 5406 drop"));
        assertRefused(two, add(two), "link 1 to pvhp1: no answer from UDP port 5406");
        one.network().filterInput(List.of());
    }

    @Test
    @MachineTestStep(from = "oneNode", to = "oneNode")
    @Order(2)
    @Tag("soak")
    void aJoinThatIsKilledAtAnyStepIsRolledBack() {
        for (String step : List.of(
                "Login succeeded",
                "Request addition",
                "stopping pve-cluster",
                "link 1 to pvhp1",
                "waiting for quorum")) {
            assertRolledBack(
                    two,
                    () -> assertThat(refused(two, signalled(add(two), step, "KILL")))
                            .contains(step));
        }
        assertRefused(two, signalled(add(two), "link 1 to pvhp1", "INT"), "this node is back in its previous state");
        one.network().setMtu(1, 1400);
        assertRefused(two, add(two), "link 1 to pvhp1: 1500 bytes (this node's MTU) do not arrive");
        one.network().setMtu(1, 1500);
    }

    @Test
    @MachineTestStep(from = "oneNode", to = "threeNodes")
    @Order(3)
    @Tag("soak")
    void twoJoinAtOnceAndOneThatIsKilledAsAMemberIsFinished() {
        MachinePool.inParallel(
                List.of(two, three),
                machine -> assertThat(machine.run(
                                        machine.equals(two)
                                                ? add(two)
                                                : signalled(add(three), "enabling its vote", "KILL"))
                                .stdout())
                        .contains("enabling its vote"));
        three.await("! test -e /var/lib/pve-cluster/join.json");
        assertOneCluster(one, two, three);
    }

    /** The later steps restart and join nodes, which shows that the new keys are complete on disk. */
    @Test
    @MachineTestStep(from = "threeNodes", to = "threeNodes")
    @Order(19)
    void theAuthkeyAndTheCaAreRotatedWithoutAMembershipChange() {
        String ring = "corosync-quorumtool -s | grep 'Ring ID'";
        String key = "sha256sum /etc/corosync/authkey";
        String oldRing = one.output(ring);
        String oldKey = one.output(key);
        one.output("cp /etc/pve/pve-root-ca.pem /root/old-ca.pem");

        two.output("pvecm rotate authkey && pvecm rotate ca");

        assertThat(one.output(key))
                .isNotEqualTo(oldKey)
                .isEqualTo(two.output(key))
                .isEqualTo(three.output(key));
        String request = "curl -fsS -o /dev/null https://10.77.0.3:8006/openapi.json --cacert ";
        one.await(request + "/etc/pve/pve-root-ca.pem");
        assertThat(refused(one, request + "/root/old-ca.pem")).contains("certificate");
        assertThat(one.output(ring)).isEqualTo(oldRing);
        three.output("systemctl restart corosync");
        assertOneCluster(one, two, three);
    }

    /** The node boots with the new key, while the others have not reloaded and still send with the old one. */
    @Test
    @MachineTestStep(from = "threeNodes", to = "threeNodes")
    @Order(19)
    @Tag("soak")
    void aRotationSurvivesAPowerLossBetweenTheNewKeyAndTheReload() throws IOException {
        String key = "sha256sum /etc/corosync/authkey";
        String oldKey = one.output(key);
        three.output("pvecm rotate authkey >/dev/null 2>&1 & until grep -q '^ *keyfile' /etc/corosync/corosync.conf;"
                + " do kill -0 $! || exit; sleep 0.02; done; systemctl kill -s STOP pve-cluster");
        three.pullThePlug();
        assertThat(one.output("corosync-cmapctl totem."))
                .contains("totem.secondary_keyfile")
                .doesNotContain("totem.keyfile");
        three.powerOn();
        three.awaitBoot();
        assertOneCluster(one, two, three);

        // The lock of the interrupted command lasts two minutes, and each attempt waits one minute for it.
        three.output("pvecm rotate authkey || pvecm rotate authkey || pvecm rotate authkey");

        assertThat(one.output(key))
                .isNotEqualTo(oldKey)
                .isEqualTo(two.output(key))
                .isEqualTo(three.output(key));
        assertThat(one.output("corosync-cmapctl")).doesNotContain("keyfile");
        assertOneCluster(one, two, three);
    }

    @Test
    @MachineTestStep(from = "threeNodes", to = "threeNodes")
    @Order(20)
    void linksAndAddressesChangeUnderOneRing() {
        String ring = "corosync-quorumtool -s | grep 'Ring ID'";
        String before = one.output(ring);
        one.output("pvecm address remove 1");
        assertThat(refused(one, "pvecm address remove 0")).contains("is the only link of the cluster");
        two.output("ip address add 10.77.0.22/24 dev eth0");
        one.output("pvecm address change 0 pvhp2=10.77.0.22 && corosync-cfgtool -n | grep 10.77.0.22");
        one.output("pvecm address add 1 pvhp1=10.77.1.1 pvhp2=10.77.1.2 pvhp3=10.77.1.3");
        assertThat(one.output(ring)).isEqualTo(before);
    }

    @Test
    @MachineTestStep(from = "threeNodes", to = "threeNodes")
    @Order(21)
    @Tag("soak")
    void anAddressThatCannotBeReachedIsRolledBack() {
        String ring = "corosync-quorumtool -s | grep 'Ring ID'";
        String before = one.output(ring);
        assertThat(refused(one, "pvecm address change 0 pvhp2=10.77.0.23"))
                .contains("pvhp1 cannot reach pvhp2", "has been removed again");
        assertThat(one.output(ring)).isEqualTo(before);
        assertOneCluster(one, two, three);
    }

    @Test
    @MachineTestStep(from = "threeNodes", to = "threeNodes")
    @Order(22)
    void aNodeGetsAnotherNameWithItsGuests() {
        two.output("echo 'name: web' >/etc/pve/qemu-server/100.conf");
        assertThat(refused(two, "pvecm rename second")).contains("/etc/hosts");
        two.output(
                "echo '10.77.0.2 second' >>/etc/hosts; pvecm rename second && test -e /etc/pve/qemu-server/100.conf");
        assertOneCluster(one, two, three);
        assertThat(one.output("pvecm nodes; ls /etc/pve/nodes; cat /etc/pve/priv/authorized_keys"))
                .contains("second")
                .doesNotContain("pvhp2");
    }

    @Test
    @MachineTestStep(from = "threeNodes", to = "threeNodes")
    @Order(23)
    void anEmptyCaKeyIsReportedAndRegenerated() {
        String names = one + "," + two.output("hostname").strip();
        assertThat(one.output(": >/etc/pve/priv/pve-root-ca.key; pvecm updatecerts 2>&1"))
                .contains("pve-root-ca.key is empty or damaged");
        two.output("pvecm updatecerts && openssl verify -CAfile /etc/pve/pve-root-ca.pem /etc/pve/nodes/{" + names
                + "}/pve-ssl.pem");
    }

    @Test
    @MachineTestStep(from = "threeNodes", to = "threeNodes")
    @Order(24)
    void aReinstalledMachineReplacesItsOldNode() throws IOException {
        String oldKey = three.output("echo 'name: mail' >/etc/pve/lxc/200.conf; cut -d' ' -f2 /root/.ssh/id_rsa.pub")
                .strip();
        three.close();
        three.powerOn();
        three.awaitBoot();
        MachinePool.install(three);
        two.output("systemctl stop corosync");
        one.await("! corosync-quorumtool -s");
        assertRefused(three, add(three), "pvhp1 has no quorum");
        two.output("systemctl start corosync");
        one.await("touch /etc/pve/word");
        three.output(typed(BootedMachine.PASSWORD) + "pvecm replace 10.77.0.1 && test -e /etc/pve/lxc/200.conf");
        assertOneCluster(one, two, three);
        assertThat(one.output("cat /etc/pve/priv/authorized_keys")).doesNotContain(oldKey);
    }

    @Test
    @MachineTestStep(from = "threeNodes", to = "threeNodes")
    @Order(25)
    void aNodeLeavesAndJoinsBySshWithDebiansCorosyncOnEitherSide() {
        three.output("rm -f /etc/pve/lxc/200.conf; pvecm leave --yes");
        assertOneCluster(one, two);
        for (BootedMachine machine : List.of(one, three)) {
            machine.output(
                    "dpkg-deb -x /var/cache/apt/archives/corosync_*.deb /opt/debian; mkdir /etc/systemd/system/corosync.service.d;"
                            + "printf '[Service]\\nWatchdogSec=0\\nExecStart=\\nExecStart=/opt/debian/usr/sbin/corosync -f\\n' >/etc/systemd/system/corosync.service.d/debian.conf;"
                            + "systemctl daemon-reload; systemctl try-restart corosync");
        }
        assertOneCluster(one, two);
        // A reload would return before sshd listens again.
        one.output("echo 'PermitRootLogin yes' >/etc/ssh/sshd_config.d/root.conf && systemctl restart ssh");
        // Without the host key, ssh would ask the password program for "yes" forever.
        three.await("ssh-keyscan 10.77.0.1 | grep ssh-rsa >>/root/.ssh/known_hosts");
        three.output("printf '#!/bin/sh\\necho \"%s\"\\n' '"
                + BootedMachine.PASSWORD + "' >/root/say; chmod +x /root/say;"
                + "SSH_ASKPASS=/root/say SSH_ASKPASS_REQUIRE=force pvecm add 10.77.0.1 --use_ssh" + links(three));
        assertOneCluster(one, two, three);
    }

    @Test
    @MachineTestStep(from = "threeNodes", to = "threeNodes")
    @Order(26)
    @Tag("soak")
    void aJoinThatIsKilledAsAMemberIsFinished() {
        two.output("rm -f /etc/pve/qemu-server/100.conf; pvecm leave --yes");
        assertThat(two.run(signalled(add(two), "enabling its vote", "KILL")).stdout())
                .contains("enabling its vote");
        two.await("! test -e /var/lib/pve-cluster/join.json");
        assertOneCluster(one, two, three);
    }

    @Test
    @MachineTestStep(from = "threeNodes", to = "threeNodes")
    @Order(27)
    @Tag("soak")
    void servicesComeBackAfterACrashAndBeforeTheirAddresses() {
        two.output("systemctl kill -s KILL corosync pve-cluster");
        assertOneCluster(one, two, three);
        two.output(
                "systemctl stop corosync; ip -4 address flush eth0; ip -4 address flush eth1; systemctl start corosync;"
                        + "ip address add 10.77.0.2/24 dev eth0; ip address add 10.77.1.2/24 dev eth1");
        assertOneCluster(one, two, three);
    }

    @Test
    @MachineTestStep(from = "threeNodes", to = "threeNodes")
    @Order(28)
    void thePackageIsInstalledAgainWhileAnotherNodeWrites() {
        upgrade(1);
    }

    @Test
    @MachineTestStep(from = "threeNodes", to = "threeNodes")
    @Order(29)
    @Tag("soak")
    void andSoOnEveryNodeInTurn() {
        upgrade(1, 2, 3);
    }

    private void upgrade(int... machines) {
        for (int number : machines) {
            BootedMachine writer = room.machine(number % 3 + 1);
            // Each round has its own file. A writer that lags behind the removal of the previous file would open that,
            // and fail to write.
            String file = "/etc/pve/count" + ++upgrades;
            writer.output(
                    "systemd-run -u writer sh -ec 'for i in $(seq 9999); do echo $i >>" + file + "; sleep 0.05; done'");
            room.machine(number).output("rm -rf /etc/systemd/system/corosync.service.d; dpkg -i /media/quorate.deb");
            assertOneCluster(one, two, three);
            writer.output("systemctl is-active writer && systemctl stop writer || { journalctl -q -u writer; false; }");
            room.machine(number).await("f=" + file + "; test -s $f && seq $(tail -n 1 $f) | cmp - $f");
        }
    }

    @Test
    @MachineTestStep(from = "threeNodes", to = "twoNodes")
    @Order(30)
    void aRemovalThatWasKilledIsRunAgainWithoutWaitingForItsLock() throws IOException {
        three.pullThePlug();
        one.await("corosync-quorumtool -s | grep -q '^Nodes: *2$'");
        // The command is killed while it waits for a second lock, so it holds exactly the first. The service is stopped
        // because it would release that lock.
        String secondLock = "/etc/pve/priv/lock/file-priv_authorized_keys";
        two.await("mkdir " + secondLock);
        refused(
                one,
                "systemctl stop quorate-api; "
                        + signalled("pvecm delnode pvhp3", "trying to acquire cfs lock", "KILL"));
        one.output("rmdir " + secondLock);
        assertThat(one.output("test -d /etc/pve/priv/lock/file-corosync_conf && pvecm delnode pvhp3 2>&1"))
                .doesNotContain("trying to acquire");
        assertOneCluster(one, two);
        one.output("systemctl start quorate-api");
        three.powerOn();
        three.awaitBoot();
        three.output("pvecm leave --yes");
    }

    @Test
    @MachineTestStep(from = "twoNodes", to = "threeNodes")
    @Order(31)
    @Tag("soak")
    void aNodeJoinsAsTheGuiWould() {
        task(
                three,
                "/cluster/config/join -d hostname=10.77.0.1 " + PASSWORD + " -d fingerprint="
                        + one.output(
                                        "openssl x509 -noout -sha256 -fingerprint -in /etc/pve/local/pve-ssl.pem | cut -d= -f2")
                                .strip());
        assertOneCluster(one, two, three);
    }

    /** Sends a request to the machine's own port 8006, and waits for the task that it starts. */
    private static void task(BootedMachine machine, String request) {
        // A ticket from before the node had its keys becomes invalid when it gets them.
        machine.await("test -s /etc/pve/local/pve-ssl.pem && " + BootedMachine.apiRequest("/version"));
        String start = BootedMachine.apiRequest(request + links(machine).replaceAll("--(link.) ", "-d $1="));
        String task = "/nodes/" + machine + "/tasks/" + machine.output(start).split("\"")[3];
        machine.await(BootedMachine.apiRequest(task + "/status") + " | grep stopped");
        assertThat(machine.output(BootedMachine.apiRequest(task + "/log"))).contains("TASK OK");
        assertThat(machine.output("pvesh get " + task + "/log")).contains("TASK OK");
    }
}
