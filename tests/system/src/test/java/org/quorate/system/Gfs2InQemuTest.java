package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.RequiredPrograms.requireProgram;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two guests in qemu share a disk with GFS2, and run Debian's dlm_controld on the daemon of the package. With
 * {@code -Dgfs2.control=true} they run Debian's corosync instead, which tells a fault of Quorate from one of the test.
 */
@Tag("soak")
class Gfs2InQemuTest {
    private static final List<String> LOCK_KINDS = List.of("flock", "fcntl");
    private static final String MOUNT = "mount -t gfs2 -o noatime /dev/vda /mnt";

    /** Each contended lock must pass from one node to the other this often. */
    private static final int TURNS = 50;

    private final List<QemuGuest> booted = new ArrayList<>();
    private final Path directory;

    Gfs2InQemuTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @BeforeAll
    static void requirePrograms() {
        GuestImage.requireQemu();
        requireProgram("/usr/sbin/corosync-quorumtool");
    }

    @AfterEach
    void powerOffAndPrintConsoles() {
        booted.forEach(QemuGuest::powerOff);
        booted.forEach(guest -> System.out.println("The console of a guest:\n" + guest.console()));
    }

    @Test
    void twoNodesShareAFileSystemThroughAPowerLoss() throws IOException {
        GuestImage image = Boolean.getBoolean("gfs2.control")
                ? GuestImage.make(directory, "make-gfs2-initramfs")
                : GuestImage.make(
                        directory,
                        "make-gfs2-initramfs",
                        MachinePool.debianPackage().toString());
        ExternalCommand.of("truncate", "-s", "256M", directory + "/disk").output();
        QemuGuest victim = boot(image, 1);
        QemuGuest survivor = boot(image, 2);
        startDlm(victim);
        startDlm(survivor);
        victim.output("mkfs.gfs2 -O -K -p lock_dlm -t guests:shared -j 2 -J 8 /dev/vda; " + MOUNT);
        survivor.output(MOUNT);

        contendForLocks(victim, survivor, "before");
        recoverFromPowerLoss(victim, survivor);

        String checksum = writeRandomFile(survivor, "/mnt/written-alone");
        QemuGuest rebooted = boot(image, 1);
        startDlm(rebooted);
        rebooted.output(MOUNT);
        assertThat(rebooted.output("md5sum /mnt/written-alone")).isEqualTo(checksum);
        assertLocksAreBusy(rebooted);
        contendForLocks(rebooted, survivor, "after");

        survivor.stop("locker", "kill $(pidof locker)");
        unmountAndLeave(rebooted);
        unmountAndLeave(survivor);
        assertThat(survivor.output("grep ^node= /run/fence-requests")).isEqualTo("node=1");
        assertThat(survivor.output("fsck.gfs2 -n /dev/vda")).contains("fsck.gfs2 complete");
    }

    /** The guests' network is a pair of Unix sockets. Both guests see the disk through this machine's page cache. */
    private QemuGuest boot(GuestImage image, int node) throws IOException {
        String devices = """
                -drive
                file=%1$s/disk,format=raw,if=virtio,cache=unsafe,file.locking=off
                -netdev
                dgram,id=net,local.type=unix,local.path=%1$s/port%2$d,remote.type=unix,remote.path=%1$s/port%3$d
                -device
                virtio-net-pci,netdev=net,romfile=,mac=52:54:00:00:00:0%2$d
                """.formatted(directory, node, 3 - node);
        // The kernel's check of its timer can fail on a busy host, and its self-tests only cost time.
        QemuGuest guest = new QemuGuest(
                image,
                Files.createDirectory(directory.resolve("boot" + booted.size())),
                "quiet no_timer_check cryptomgr.notests NODE=" + node,
                devices.lines().toList());
        booted.add(guest);
        return guest;
    }

    private static void startDlm(QemuGuest guest) {
        guest.await("corosync-quorumtool -s | grep '^Quorate: *Yes'");
        guest.output("dlm_controld --foreground >/dev/console 2>&1 & echo $! >/run/dlm.pid");
        guest.await("dlm_tool status | grep \"^node $NODE M\"");
    }

    /** Both nodes add numbered lines to one file at the same time. A lock that fails loses a line. */
    private static void contendForLocks(QemuGuest one, QemuGuest two, String name) {
        for (String kind : LOCK_KINDS) {
            String file = "/mnt/" + name + "-" + kind;
            String count = "locker " + kind + " " + file + " count " + TURNS;
            CompletableFuture<String> first = CompletableFuture.supplyAsync(() -> one.output(count));
            List<String> written =
                    (two.output(count) + "\n" + first.join()).lines().toList();

            assertThat(written).hasSizeGreaterThan(TURNS);
            for (QemuGuest reader : List.of(one, two)) {
                assertThat(reader.output("cat " + file).lines()).containsExactlyInAnyOrderElementsOf(written);
            }
        }
    }

    /** The victim loses power while it holds locks and creates files. The survivor then holds those locks. */
    private static void recoverFromPowerLoss(QemuGuest victim, QemuGuest survivor) {
        requestLocks(victim);
        awaitLocks(victim);
        assertLocksAreBusy(survivor);
        requestLocks(survivor);
        // Both requests must be queued when the holder fails.
        survivor.await("dlm_tool plocks shared | grep WAITING");
        survivor.await("cat /proc/[0-9]*/stack | grep sys_flock");
        victim.output("mkdir /mnt/victim; i=0; while echo $i >/mnt/victim/$i; do i=$((i + 1)); sleep 0.1; done &");
        String checksum = writeRandomFile(victim, "/mnt/victim/synced");

        victim.powerOff();

        survivor.await("grep -x node=1 /run/fence-requests");
        assertThat(survivor.output("cat /run/flock"))
                .as("the lock before the fencing")
                .isEmpty();
        assertThat(survivor.output("dmesg")).doesNotContain("Replaying journal");
        survivor.output("touch /run/fenced");
        awaitLocks(survivor);
        assertThat(survivor.output("md5sum /mnt/victim/synced")).isEqualTo(checksum);
        assertThat(survivor.output("dmesg | grep gfs2")).containsPattern("jid=0: Replayed [1-9]");
    }

    private static void requestLocks(QemuGuest guest) {
        LOCK_KINDS.forEach(
                kind -> guest.output("locker %1$s /mnt/%1$s hold >/run/%1$s 2>/dev/console &".formatted(kind)));
    }

    private static void awaitLocks(QemuGuest guest) {
        LOCK_KINDS.forEach(kind -> guest.await("grep held /run/" + kind));
    }

    private static void assertLocksAreBusy(QemuGuest guest) {
        for (String kind : LOCK_KINDS) {
            assertThat(guest.output("locker %1$s /mnt/%1$s try".formatted(kind)))
                    .as(kind)
                    .isEqualTo("busy");
        }
    }

    /** Writes and syncs 1 MiB, and returns the output of md5sum. */
    private static String writeRandomFile(QemuGuest guest, String file) {
        return guest.output(
                "dd if=/dev/urandom of=%1$s bs=64k count=16 conv=fsync status=none; md5sum %1$s".formatted(file));
    }

    private static void unmountAndLeave(QemuGuest guest) {
        guest.output("umount /mnt");
        guest.await("! dlm_tool ls | grep shared");
        guest.stop("dlm_controld", "kill $(cat /run/dlm.pid)");
        guest.stop("corosync", "corosync-cfgtool -H");
        assertThat(guest.output("dmesg")).doesNotContain("withdraw", "BUG:");
    }
}
