package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The package on Debian 13, which has another libfuse, systemd, sshd and corosync than Debian 12. */
@Tag("soak")
class Debian13Test extends BootedMachinesTestBase {
    @Override
    String release() {
        return "trixie";
    }

    @Test
    @MachineTestStep(from = "bare", to = "threeNodes")
    @Order(1)
    void threeMachinesCreateAndJoinAClusterAndOneOfThemHadDebiansCorosync() {
        three.output(
                "apt-get -y install corosync corosync-qdevice && systemctl stop corosync && rm /etc/corosync/corosync.conf");
        createThreeNodes();
        three.output("ssh -o BatchMode=yes 10.77.1.2 grep -q trixie /etc/os-release && dpkg --verify quorate");
        one.await("quorate doctor --cluster | grep 'on 3 of 3 nodes'");
    }

    @Test
    @MachineTestStep(from = "threeNodes", to = "threeNodes")
    @Order(2)
    void aGuideForAQdeviceDoesNotRemoveThePackage() {
        two.output("apt-get -y install corosync corosync-qdevice </dev/null && corosync -v | grep Quorate");
        assertOneCluster(one, two, three);
    }

    @Test
    @MachineTestStep(from = "threeNodes", to = "threeNodes")
    @Order(3)
    void aKeyThatWasRevokedWhileThePackageWasRemovedDoesNotComeBack() {
        three.output("echo 'ssh-ed25519 AAAA1 revoked' >>/root/.ssh/authorized_keys && apt-get -y remove quorate"
                + " && echo 'ssh-ed25519 AAAA2 added' >>/root/.ssh/authorized_keys");
        one.await("sed -i /revoked/d /etc/pve/priv/authorized_keys");
        MachinePool.install(three);
        three.await("test -L /root/.ssh/authorized_keys && grep added /root/.ssh/authorized_keys2");
        assertThat(three.output("cat /root/.ssh/authorized_keys*")).doesNotContain("revoked");
        assertOneCluster(one, two, three);
    }

    @Test
    @MachineTestStep(from = "threeNodes", to = "threeNodes")
    @Order(4)
    void norDoesOneThatWasRevokedAfterAnEditHadReplacedTheLink() {
        two.output("echo 'ssh-ed25519 AAAA3 revoked' >>/root/.ssh/authorized_keys");
        two.await("grep revoked /root/.ssh/authorized_keys2");
        two.output("sed -i '$a ssh-ed25519 AAAA4 edited' /root/.ssh/authorized_keys");
        two.await("journalctl -u pve-cluster | grep 'no longer a link'");
        two.output(
                "sed -i /revoked/d /etc/pve/priv/authorized_keys && pvecm updatecerts && test -L /root/.ssh/authorized_keys");
        assertThat(two.output("cat /root/.ssh/authorized_keys*"))
                .contains("edited")
                .doesNotContain("revoked");
    }
}
