package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node with replicated guests loses power. A container cannot have ZFS, so a script lists the snapshots of each standby. */
@Tag("soak")
class HaReplicasTest extends RollingMachinesTestBase {
    @Override
    Path image() {
        return MachinePool.workloadImage();
    }

    @Override
    String clusterOptions() {
        return DEFAULT_TIMES + " --failover-time 20";
    }

    /** Both guests are replicated to both standbys. Only vm:100 has a fresh replica, on the node that would be the second choice. A third guest is stopped. */
    void twoReplicatedVms() throws IOException {
        nodesWithStandIns();
        listSnapshots(one, "3 weeks", "3 hours");
        listSnapshots(two, "1 minute", "3 weeks");
        three.output("""
                cd /etc/pve
                ha-manager options %s
                printf 'zfspool: tank\\n\\tpool tank\\n' >storage.cfg
                for id in 100 101; do
                    printf "local: $id-0\\n\\ttarget pvhp1\\n\\nlocal: $id-1\\n\\ttarget pvhp2\\n\\n" >>replication.cfg
                    printf "args: -m 16\\nscsi0: tank:vm-$id-disk-0\\n" >local/qemu-server/$id.conf
                    ha-manager add vm:$id
                done
                """.formatted(clusterOptions()));
        awaitStarted(List.of("vm:100", "vm:101"), List.of(three));
        awaitLeases(List.of(three));
        three.output("""
                cd /etc/pve
                printf 'local: 102-0\\n\\ttarget pvhp2\\n' >>replication.cfg
                echo 'scsi0: tank:vm-102-disk-0' >local/qemu-server/102.conf
                ha-manager add vm:102 --state stopped --wait
                """);
    }

    private void listSnapshots(BootedMachine standby, String firstAge, String secondAge) {
        standby.output("""
                install /dev/stdin /usr/sbin/zfs <<END
                #!/bin/sh
                printf '%%s\\n' tank tank/vm-100-disk-0 tank/vm-100-disk-0@__replicate_100-%1$d_$(date -d '%2$s ago' +%%s)__
                printf '%%s\\n' tank/vm-101-disk-0 tank/vm-101-disk-0@__replicate_101-%1$d_$(date -d '%3$s ago' +%%s)__
                END
                """.formatted(nodes().indexOf(standby), firstAge, secondAge));
    }

    @Test
    @MachineTestStep(from = "twoReplicatedVms")
    void aGuestGoesToItsFreshReplicaAndWaitsWithoutOne() throws IOException {
        one.await("[ $(grep -c '^replica .* is overdue' /etc/pve/ha/objections) = 3 ]");
        one.await("grep '^replica vm:102 pvhp3 pvhp2 .* is missing' /etc/pve/ha/objections");
        note(one.output("cat /etc/pve/ha/objections"));
        three.pullThePlug();
        awaitHa(
                "the recovery of vm:100",
                () -> two.run("test -e /run/qemu-server/100.pid").succeeded());
        String status = one.output("ha-manager status 2>&1");
        note(status);
        assertThat(status)
                .contains(
                        "vm:101 (pvhp3, recovery)",
                        "vm:102 waits for pvhp3",
                        "is overdue",
                        "'ha-manager accept-stale vm:101'");
        one.await("quorate doctor | grep QR-HA-006");
        assertThat(one.output("quorate history --json")).contains("vm:101 waits for pvhp3");
        one.output("test -e /etc/pve/nodes/pvhp3/qemu-server/101.conf && ha-manager accept-stale vm:101 --wait");
        one.await("test -e /run/qemu-server/101.pid");
    }
}
