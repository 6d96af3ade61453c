package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Two nodes whose qnetd comes from the package for arm64, as on a Raspberry Pi. qemu emulates the package's programs. The kernel and
 * systemd are those of amd64. {@code ./release} also runs this test, with the directory that it has built.
 */
@Tag("soak")
class Arm64QnetdTest extends BootedMachinesTestBase {
    private static final String HANDLERS = "/run/binfmt_misc";
    private static final String IS_WITNESS = "pvecm qdevice status | grep 'Witness record:.*Stored'";

    @Override
    Path image() {
        return MachinePool.arm64Image();
    }

    /** The kernel is the host's, so the handler has a name of its own, and ends with the test. */
    private void emulateArm64(BootedMachine machine) {
        String name = "quorate-" + ProcessHandle.current().pid();
        machine.output("mkdir %1$s && mount -t binfmt_misc none %1$s".formatted(HANDLERS));
        machine.output("sed 's/^:[^:]*/:%s/' /usr/share/qemu/binfmt.d/qemu-aarch64.conf >%s/register"
                .formatted(name, HANDLERS));
        // By default, qemu lacks the signal 62, with which the JDK wakes a thread whose socket it closes.
        machine.output("systemctl set-environment 'QEMU_RTSIG_MAP=32 36 8,60 44 5'");
        room.attach(() -> machine.output("echo -1 >" + HANDLERS + '/' + name));
    }

    @Test
    @MachineTestStep(from = "bare")
    void itSignsCertificatesVotesAndKeepsItsRecord() throws IOException {
        ReleaseDirectory.provide(room, MachinePool::arm64Package);
        emulateArm64(three);
        ReleaseDirectory.addTo(three);
        three.output("apt-get -y install quorate:arm64 && systemctl enable --now corosync-qnetd");
        assertThat(three.output("ps -o args= -p $(systemctl show --value -p MainPID corosync-qnetd)"))
                .contains("aarch64");

        MachinePool.inParallel(List.of(one, two), MachinePool::install);
        one.output("pvecm create testcluster" + links(one));
        two.output(add(two));
        one.output("pvecm qdevice setup --invite " + three.output("quorate qnetd invite testcluster"));
        one.await(BOTH_VOTE + " && " + IS_WITNESS);
        assertThat(three.output("corosync-qnetd-tool -lv")).containsPattern("TLS active:\\s+Yes");
        assertGoesOnWithout(two, one);
        two.output("echo newest | quorate fs put /newest");

        // Only the record on qnetd's disk can tell the first node that it has missed a change.
        two.pullThePlug();
        three.output("systemctl restart corosync-qnetd");
        one.bootAgain();
        one.await("quorate doctor | tr -s ' \\n' ' ' | grep 'qnetd has recorded'");
        assertThat(one.run("timeout 5 touch /etc/pve/refused").succeeded()).isFalse();
        two.bootAgain();
        one.await("cat /etc/pve/newest && " + BOTH_VOTE + " && " + IS_WITNESS);
        assertThat(three.output("journalctl -q -u corosync-qnetd"))
                .doesNotContain("Exception", "\tat ", "Failed with result");
    }
}
