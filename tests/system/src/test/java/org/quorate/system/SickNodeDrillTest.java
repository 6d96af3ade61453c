package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The drills that need more than a script: a disk that is slow and then hangs, and nodes that start with old files. */
@Tag("soak")
class SickNodeDrillTest extends DoctorDrillTestBase {
    @Override
    Duration patience() {
        return Duration.ofSeconds(150);
    }

    @Test
    @MachineTestStep(from = "healthyCluster")
    void theDiskIsNamedFirstDuringAndAfterTheHang() throws IOException {
        try (LoopDisk disk = LoopDisk.create()) {
            try {
                moveStateOfTwoTo(disk);
                one.output("systemd-run sh -c 'while sleep 0.5; do date >/etc/pve/word; done'");

                // The busier the host is, the more of the time the doctor puts down to waits for a CPU.
                disk.slowDown(Duration.ofSeconds(1));
                assertNamesFirst(one, "QR-DISK-003", "took at least");
                disk.heal();

                disk.hang(patience().multipliedBy(2));
                assertNamesFirst(one, "QR-DISK-003", "pmxcfs reports: The disk /dev/state");
                assertNamesFirst(two, "QR-DISK-003", "\"failure\"");
                disk.heal();

                assertNamesFirst(one, "QR-DISK-006", "/dev/state responds again");
                assertThat(one.output("quorate history")).contains("got an answer from the disk /dev/state");
            } finally {
                disk.heal();
                two.pullThePlug();
            }
        }
    }

    @Test
    @MachineTestStep(from = "healthyCluster")
    void nodesWithOldFilesNameTheNodeThatHasNewerOnes() {
        List.of(one, two).forEach(node -> node.output("systemctl stop pve-cluster"));
        three.output("date >/etc/pve/newest && systemctl stop pve-cluster");
        List.of(one, two).forEach(node -> node.output("systemctl start pve-cluster"));

        DoctorRunResult result =
                awaitDoctor(one, "QR-FS-012", visit -> visit.codes().contains("QR-FS-012"));

        assertThat(result.advice()).anyMatch(advice -> advice.startsWith("Start pve-cluster and corosync on " + three));
        three.output("systemctl start pve-cluster");
        awaitHealth(one);
    }

    private void moveStateOfTwoTo(LoopDisk disk) {
        String number = ExternalCommand.of("mountpoint", "-d", disk.root().toString())
                .output()
                .strip();
        two.output("""
                set -e; systemctl stop quorate-api corosync pve-cluster
                mknod /dev/state b %s; mount /dev/state /mnt
                for name in corosync pve-cluster; do cp -a /var/lib/$name /mnt; mount --bind /mnt/$name /var/lib/$name; done
                systemctl start pve-cluster corosync quorate-api""".formatted(number.replace(':', ' ')));
        awaitHealth(one);
    }

    private void assertNamesFirst(BootedMachine asked, String code, String evidence) {
        DoctorRunResult result = awaitDoctor(asked, code + " first, with " + evidence, visit -> {
            String first = visit.report().at("/findings/0").toString();
            return first.contains(code) && first.contains(evidence) && first.contains("a disk of " + two);
        });
        assertThat(result.advice()).noneMatch(advice -> advice.matches("(?is).*(token timeout|restart).*"));
    }
}
