package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the checks and the preflight of guests from the package. Their VMs have no operating system, so their agents never answer. */
@Tag("soak")
class HaGuestChecksTest extends RollingMachinesTestBase {
    private static final List<String> GUESTS = List.of("vm:100", "vm:101");

    @Override
    Path image() {
        return MachinePool.workloadImage();
    }

    /** The disk of the second VM is on a replicated pool, and cannot be read. */
    void twoVms() throws IOException {
        nodesWithStandIns();
        three.output("""
                cd /etc/pve
                printf 'zfspool: tank\\n\\tpool tank\\n' >storage.cfg
                printf 'local: 101-0\\n\\ttarget pvhp1\\n' >replication.cfg
                for id in 100 101; do
                    echo "args: -m 16 -chardev socket,id=qga0,server=on,wait=off,path=/run/qemu-server/$id.qga" >local/qemu-server/$id.conf
                done
                echo 'scsi0: tank:vm-101-disk-0' >>local/qemu-server/101.conf
                ha-manager add vm:100 --check agent --check-interval 5 --ready-timeout 5
                ha-manager add vm:101 --check agent --check-interval 5 --ready-timeout 5
                """);
        awaitStarted(GUESTS, List.of(three));
    }

    private String pidOf(int id) {
        return three.output("cat /run/qemu-server/" + id + ".pid");
    }

    @Test
    @MachineTestStep(from = "twoVms", to = "twoVms")
    @Order(1)
    void aHungVmIsRestartedUnlessItsStorageIsUnreachable() {
        String hung = pidOf(100);
        String withoutStorage = pidOf(101);

        Deadline.slowlyPolled(Duration.ofMinutes(5))
                .await(
                        "the restart of vm:100",
                        () -> one.run(
                                        "sleep 3; ha-manager status 2>&1 | grep 'vm:100 has hung, and was restarted once'")
                                .succeeded(),
                        () -> one.run("ha-manager status 2>&1").stdout() + three.journal());
        awaitStarted(GUESTS, List.of(three));

        assertThat(pidOf(100)).isNotEqualTo(hung);
        assertThat(pidOf(101)).isEqualTo(withoutStorage);
        assertThat(one.output("ha-manager explain vm:101"))
                .contains("it is not restarted, because its storage is unreachable", "the guest agent does not answer");
    }

    /** A container cannot have ZFS, so a script lists the standby's snapshots. */
    @Test
    @MachineTestStep(from = "twoVms", to = "twoVms")
    @Order(2)
    void thePreflightNamesAnOverdueReplica() {
        one.output("""
                install /dev/stdin /usr/sbin/zfs <<END
                #!/bin/sh
                printf '%s\\n' tank tank/vm-101-disk-0 tank/vm-101-disk-0@__replicate_101-0_$(date -d '3 hours ago' +%s)__
                END
                ha-manager rules add node-affinity replica --resources vm:101 --nodes pvhp3:2,pvhp1:1 --strict 1
                """);

        two.await(
                "ha-manager preflight | grep 'on pvhp1, the replica of tank:vm-101-disk-0 is 3 h.* old, and is overdue'");
        note(two.run("ha-manager preflight").stdout());
        assertThat(two.run("quorate doctor --cluster").stdout()).contains("QR-HA-045");
    }
}
