package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A cluster that an earlier release has created is upgraded one node at a time, while the other two write. */
abstract class RollingUpgradeTestBase extends BootedMachinesTestBase {
    private static final String LOSSES = "journalctl -u corosync | grep -c non-primary; true";

    private final String oldRelease;

    RollingUpgradeTestBase(String oldRelease) {
        this.oldRelease = oldRelease;
    }

    void oldCluster() throws IOException {
        Files.copy(MachinePool.packageOf(oldRelease), room.media().resolve("old.deb"));
        MachinePool.inParallel(room.all(), MachinePool::installOld);
        one.output("pvecm create testcluster" + links(one));
        two.output(add(two));
        three.output(add(three));
        assertOneCluster(one, two, three);
    }

    @Test
    @MachineTestStep(from = "oldCluster")
    void noWriteFailsOrIsLostAndNoOtherNodeLosesQuorum() {
        for (BootedMachine upgraded : room.all()) {
            List<BootedMachine> others =
                    room.all().stream().filter(other -> !other.equals(upgraded)).toList();
            List<String> losses =
                    others.stream().map(other -> other.output(LOSSES)).toList();
            others.forEach(other -> other.output("systemd-run -u writer sh -ec 'for i in $(seq 9999); do echo $i >>"
                    + file(upgraded, other) + "; sleep 0.05; done'"));
            upgraded.output("apt-get -y install /media/quorate.deb");
            assertOneCluster(one, two, three);
            for (BootedMachine other : others) {
                other.output(
                        "systemctl is-active writer && systemctl stop writer || { journalctl -q -u writer; false; }");
                String last = other.output("tail -n 1 " + file(upgraded, other)).strip();
                upgraded.await("head -n " + last + ' ' + file(upgraded, other) + " | cmp - <(seq " + last + ')');
                note("  " + other + " has appended " + last + " lines during the upgrade of " + upgraded);
            }
            assertThat(others.stream().map(other -> other.output(LOSSES))).isEqualTo(losses);
            // The nodes of both releases answer, and prove who they are.
            upgraded.await(
                    "setpriv --reuid nobody quorate doctor --cluster >/tmp/doctor; grep 'on 3 of 3 nodes' /tmp/doctor && ! grep genuine /tmp/doctor");
        }
        two.output("pvecm updatecerts && ssh -o BatchMode=yes 10.77.1.3 true");
        // An old certificate may name only the first address, and the service checks that once a minute.
        one.output(
                "timeout 90 sh -c 'until curl -fs --cacert /etc/pve/pve-root-ca.pem https://10.77.1.1:8006/metrics; do sleep 2; done'");
    }

    private static String file(BootedMachine upgraded, BootedMachine writer) {
        return "/etc/pve/count-" + upgraded + '-' + writer;
    }
}
