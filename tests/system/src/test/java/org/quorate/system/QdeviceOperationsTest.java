package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the less common operations on two nodes with a QDevice. The third machine runs qnetd. */
@Tag("soak")
class QdeviceOperationsTest extends BootedMachinesTestBase {
    void twoNodesAndDebiansServer() {
        MachinePool.inParallel(List.of(one, two), MachinePool::install);
        one.output("pvecm create testcluster" + links(one));
        two.output(add(two));
        three.output("apt-get install -y corosync-qnetd; mkdir -p /root/.ssh; echo '"
                + one.output("cat /root/.ssh/id_rsa.pub") + "' >/root/.ssh/authorized_keys");
        one.output("ssh-keyscan 10.77.0.3 >>/root/.ssh/known_hosts");
    }

    void twoNodesWithDebiansDevice() {
        twoNodesAndDebiansServer();
        one.output("pvecm qdevice setup 10.77.0.3");
        one.await(BOTH_VOTE);
    }

    @Test
    @MachineTestStep(from = "twoNodesAndDebiansServer", to = "twoNodesWithDebiansDevice")
    @Order(1)
    void theOriginalsWayWorksWithDebiansServer() {
        assertThat(one.output("pvecm qdevice setup 10.77.0.3"))
                .contains("\nINFO: sign and export cluster cert\n", "daemon on node 'pvhp2'...");
        one.await(BOTH_VOTE);
        assertThat(refused(one, "pvecm qdevice setup 10.77.0.3")).contains("QDevice already configured!");
    }

    @Test
    @MachineTestStep(from = "twoNodesWithDebiansDevice", to = "twoNodesWithADevice")
    @Order(2)
    void thePackageTakesTheServerOverAndTheDeviceFollowsItsEngine() {
        MachinePool.install(three);
        three.await(
                "corosync-qnetd-tool -lv | grep -c 'certificate verified' | grep -qx 2 && ! systemctl is-active pve-cluster quorate-api");
        for (String line : List.of(
                "systemctl stop corosync; systemctl start corosync", "systemctl kill -s KILL corosync; sleep 1")) {
            two.output(line);
            two.await(BOTH_VOTE);
        }
    }

    @Test
    @MachineTestStep(from = "twoNodesWithADevice", to = "twoNodesAndAServer")
    @Order(3)
    void itIsRemoved() {
        assertThat(two.output("pvecm qdevice remove")).endsWith("\nRemoved Qdevice.\n");
        assertOneCluster(one, two);
        one.await("! test -e /etc/corosync/qdevice && ! systemctl is-active corosync-qdevice");
    }

    @Test
    @MachineTestStep(from = "twoNodesAndAServer", to = "twoNodesWithADevice")
    @Order(4)
    void aNodeThatIsOffGetsItsPartLater() throws IOException {
        two.pullThePlug();
        one.await("ls -l /etc/pve/local | grep ^lr-");
        String setup = "pvecm qdevice setup --invite " + three.output("quorate qnetd invite testcluster");
        assertThat(refused(one, setup)).contains("pvecm expected 1");
        assertThat(one.output("pvecm expected 1 && " + setup)).contains("'pvhp2' is offline");
        one.output("touch /etc/pve/word && ! test -e /etc/pve/priv/lock/file-corosync_conf");
        two.powerOn();
        two.awaitBoot();
        two.await(BOTH_VOTE);
    }

    @Test
    @MachineTestStep(from = "twoNodesWithADevice", to = "twoNodesWithADevice")
    @Order(5)
    void aSecondServerStandsIn() throws IOException {
        three.output("corosync-qnetd -p 5404 -S lock_file=/run/second.pid,local_socket_file=/run/second.sock");
        one.output("pvecm qdevice setup --second --invite "
                + three.output("quorate qnetd invite testcluster --port 5404"));
        three.output("systemctl stop corosync-qnetd");
        two.await("pvecm qdevice status | grep -m 1 Needed | grep No");
        assertGoesOnWithout(two, one);
        one.powerOn();
        one.awaitBoot();
        one.await(BOTH_VOTE);
    }

    @Test
    @MachineTestStep(from = "twoNodesWithADevice")
    @Order(6)
    void theLastNodeGetsRidOfItsPartnerAndItsServers() {
        three.pullThePlug();
        one.output("corosync-cfgtool -k 2");
        one.await("ls -l /etc/pve/local | grep ^lr-");
        two.output("! systemctl is-active corosync");
        assertThat(refused(one, "pvecm delnode pvhp2")).contains("pvecm qdevice remove");
        assertThat(refused(one, "pvecm expected 1")).contains("pvecm qdevice remove --others-are-off");
        assertThat(refused(one, "pvecm qdevice remove")).contains("Node pvhp2 is offline");
        one.output("pvecm qdevice remove --others-are-off && pvecm delnode pvhp2");
        assertOneCluster(one);
        two.output("pvecm leave --yes && ! test -e /etc/corosync/qdevice && ! test -e /etc/pve/priv/qdevice");
    }
}
