package org.quorate.system;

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
        threeNodes();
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
}
