package org.quorate.ha.daemons.containment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.host.BlockDevice;
import org.quorate.host.Mount;
import org.quorate.host.NodeStorage;

/** What keeps a containment from being verified, on a made-up /proc, /sys and /etc. */
@SuppressWarnings("NullAway.Init") // JUnit sets the directory.
class SharedStorageTest {
    private static final String ROOT = "20 1 8:1 / / rw - ext4 /dev/sda1 rw\n";
    private static final String ISCSI = "platform/host3/session1/target3:0:0/3:0:0:1/block/sdb";
    private static final String SATA = "pci0000:00/0000:00:17.0/ata2/host1/target1:0:0/1:0:0:0/block/sdc";

    private static final String RAID = "pci0000:00/0000:03:00.0/host0/target0:2:0/0:2:0:0/block/sda";
    private static final String NFS = "30 20 0:50 / /mnt/a\\040b rw - nfs4 filer:/data rw\n";

    @TempDir
    Path root;

    private void write(String path, String content) throws IOException {
        Files.createDirectories(root.resolve(path).resolveSibling(""));
        Files.writeString(root.resolve(path), content);
    }

    private Path disk(String device, String path) throws IOException {
        Path real = Files.createDirectories(root.resolve("sys/devices/" + path));
        Files.createSymbolicLink(
                Files.createDirectories(root.resolve("sys/dev/block")).resolve(device), real);
        return real;
    }

    private Optional<String> suspect(String mounts) throws IOException {
        write("proc/self/mountinfo", ROOT + mounts);
        NodeStorage node = new NodeStorage(root);
        for (Mount mount : node.mounts()) {
            if (node.needsUnmount(mount)) {
                return Optional.of(mount.point());
            }
        }
        return Optional.empty();
    }

    @Test
    void aWritableMountOfARemoteDiskIsNotContained() throws IOException {
        disk("8:16", ISCSI);
        assertThat(suspect("30 20 8:16 / /srv/my\\040data rw shared:5 - xfs /dev/sdb rw,attr2\n"))
                .contains("/srv/my data");
        assertThatIOException()
                .isThrownBy(new SharedStorage(root)::settle)
                .withMessageStartingWith("/dev/sdb is still mounted on /srv/my data");
        assertThat(suspect("30 20 8:16 / /srv/data ro - xfs /dev/sdb ro\n")).isEmpty();
    }

    @Test
    void aMountOfEveryBootDoesNotMoveWithAService() throws IOException {
        disk("8:16", ISCSI);
        String mount = "30 20 8:16 / /srv/data rw - xfs /dev/sdb rw\n";
        write("etc/fstab", "# data\n/dev/sdb /srv/data/ xfs defaults 0 0\n");
        assertThat(suspect(mount)).isEmpty();
        write("etc/fstab", "/dev/sdb /srv/data xfs noauto 0 0\n");
        assertThat(suspect(mount)).isPresent();
    }

    @Test
    void aVolumeIsLocalOnlyIfAllItsDisksAre() throws IOException {
        Path slaves = Files.createDirectory(disk("253:0", "virtual/block/dm-0").resolve("slaves"));
        Files.createSymbolicLink(slaves.resolve("sdc"), disk("8:32", SATA));
        String mount = "30 20 253:0 / /srv/data rw - ext4 /dev/mapper/data rw\n";
        assertThat(suspect(mount)).isEmpty();
        Files.createSymbolicLink(slaves.resolve("sdb"), disk("8:16", ISCSI));
        assertThat(suspect(mount)).isPresent();
    }

    @Test
    void drbdIsSharedAlthoughItsDiskIsLocal() throws IOException {
        Path slaves = Files.createDirectory(disk("147:0", "virtual/block/drbd0").resolve("slaves"));
        Files.createSymbolicLink(slaves.resolve("sdc"), disk("8:32", SATA));
        write("etc/fstab", "/dev/drbd0 /srv/data ext4 nofail 0 0\n");
        assertThat(suspect("30 20 147:0 / /srv/data rw - ext4 /dev/drbd0 rw\n")).isPresent();
    }

    @Test
    void theClusterFileSystemIsNoDisk() throws IOException {
        assertThat(suspect("31 20 0:45 / /etc/pve rw - fuse /dev/fuse rw,user_id=0\n"))
                .isEmpty();
    }

    @Test
    void aDiskOfUnknownKindIsLocalIfAnEnabledUnitMountsIt() throws IOException {
        disk("8:48", RAID);
        disk("8:64", "pci0000:00/0000:02:00.0/host1/port-1:0/end_device-1:0/target1:0:0/1:0:0:0/block/sde");
        disk("254:16", "pci0000:00/0000:00:05.0/virtio2/block/vdb");
        disk("8:16", ISCSI);
        write("etc/systemd/system/multi-user.target.wants/mnt-pve-my\\x2ddisk.mount", "");
        write("etc/systemd/system/app.target.wants/srv-app.mount", "");
        for (String device : List.of("8:48", "8:64", "254:16")) {
            assertThat(suspect("30 20 " + device + " / /mnt/pve/my-disk rw - xfs /dev/disk rw\n"))
                    .isEmpty();
            assertThat(suspect("30 20 " + device + " / /srv/app rw - xfs /dev/disk rw\n"))
                    .isPresent();
        }
        assertThat(suspect("30 20 8:16 / /mnt/pve/my-disk rw - xfs /dev/sdb rw\n"))
                .isPresent();
    }

    @Test
    void theRestOfTheSystemDiskIsLocal() throws IOException {
        write(disk("8:1", RAID + "/sda1") + "/partition", "1");
        write(disk("8:2", RAID + "/sda2") + "/partition", "2");
        assertThat(suspect("30 20 8:2 / /srv/data rw - xfs /dev/sda2 rw\n")).isEmpty();
    }

    @Test
    void aBindMountKeepsARemoteDiskMounted() throws IOException {
        disk("8:16", ISCSI);
        assertThat(suspect("30 20 8:16 /db /var/lib/db rw - xfs /dev/sdb rw\n")).isPresent();
    }

    @Test
    void aBindMountOfAnUnknownDiskIsPermanentOnlyInAContainer() throws IOException {
        disk("8:48", RAID);
        String mount = "30 20 8:48 /db /var/lib/db rw - xfs /dev/sdd rw\n";
        assertThat(suspect(mount)).isPresent();
        write("run/systemd/container", "lxc\n");
        assertThat(suspect(mount)).isEmpty();
    }

    @Test
    void aBindMountInFstabDoesNotMakeItsDiskLocal() throws IOException {
        disk("8:16", ISCSI);
        write("etc/fstab", "/dev/sdb /srv/data xfs noauto 0 0\n/srv/data/db /var/lib/db none bind,nofail 0 0\n");
        assertThat(
                        suspect(
                                "30 20 8:16 / /srv/data rw - xfs /dev/sdb rw\n31 20 8:16 /db /var/lib/db rw - xfs /dev/sdb rw\n"))
                .isPresent();
    }

    /** Returns the storage of a node whose sync records its arguments, and then runs a command. */
    private SharedStorage storage(String mounts, String command) throws IOException {
        write("proc/self/mountinfo", ROOT + mounts);
        write("sync", "#!/bin/sh\necho \"[$*]\" >>\"$0.calls\"\n" + command + "\n");
        assertThat(root.resolve("sync").toFile().setExecutable(true)).isTrue();
        return new SharedStorage(root, root.resolve("sync").toString());
    }

    private void openOnNfs(String... targets) throws IOException {
        write("proc/7/mountinfo", ROOT + NFS);
        for (int fd = 0; fd < targets.length; fd++) {
            write("proc/7/fdinfo/" + fd, "mnt_id:\t30\n");
            Files.createSymbolicLink(
                    Files.createDirectories(root.resolve("proc/7/fd")).resolve("" + fd), Path.of(targets[fd]));
        }
    }

    private void kernelThread(int pid, String name, String channel) throws IOException {
        write("proc/" + pid + "/comm", name + "\n");
        write("proc/" + pid + "/wchan", channel);
    }

    @Test
    void onlyWhatMayBeSharedIsFlushed() throws IOException {
        storage("", "").settle();
        assertThat(root.resolve("sync.calls")).doesNotExist();
        SharedStorage storage = storage(NFS, "");
        openOnNfs("/mnt/a b/image");
        storage.noteOpenFiles(List.of("7"));
        storage.settle();
        assertThat(root.resolve("sync.calls")).hasContent("[--file-system -- /mnt/a b]");
    }

    @Test
    void aHiddenMountNeedsAFlushOfEverything() throws IOException {
        storage(NFS + "31 30 0:51 / /mnt/a\\040b rw - tmpfs none rw\n", "").settle();
        assertThat(Files.readAllLines(root.resolve("sync.calls"))).contains("[]");
    }

    @Test
    void aDeadServerMattersOnlyIfItWasUsedOrHasWritesLeft() throws IOException {
        assertThatIOException().isThrownBy(storage(NFS, "exit 1")::settle);
        SharedStorage storage = storage(NFS, "[ $# = 0 ] || { sleep 0.7; exit 1; }");
        assertThatNoException().isThrownBy(storage::settle);
        openOnNfs("/mnt/a b/image");
        storage.noteOpenFiles(List.of("7"));
        assertThatIOException().isThrownBy(storage::settle).withMessageContaining("have not ended");
    }

    @Test
    void idleCountersProveNothingForADiskOnANetwork() throws IOException {
        BlockDevice attached = new BlockDevice(disk("8:0", RAID));
        BlockDevice remote = new BlockDevice(disk("8:16", ISCSI));
        assertThatNoException().isThrownBy(() -> WritesInFlight.awaitIdle(attached));
        assertThatIOException()
                .isThrownBy(() -> WritesInFlight.awaitIdle(remote))
                .withMessageContaining("lost path");
    }

    @Test
    void theRingOfADeadProcessMustBeSeenToEnd() throws IOException {
        SharedStorage storage = storage(NFS, "");
        openOnNfs("/mnt/a b/image", "anon_inode:[io_uring]");
        storage.noteOpenFiles(List.of("7"));
        assertThatIOException().isThrownBy(storage::settle).withMessageContaining("does not show");

        kernelThread(2, "kthreadd", "kthreadd");
        kernelThread(8, "kworker/u8:0+kcryptd", "0");
        for (String worker : List.of(
                "iou_exit 0",
                "events_unbound io_ring_exit_work",
                "events_unbound io_sq_thread_park",
                "events_unbound __flush_work.isra.0",
                "events_unbound 0")) {
            String[] words = worker.split(" ", 2);
            kernelThread(9, "kworker/u8:1+" + words[0], words[1]);
            assertThatIOException().isThrownBy(storage::settle).withMessageContaining("requests in flight");
        }
        kernelThread(9, "kworker/u8:1-iou_exit", "worker_thread");
        assertThatNoException().isThrownBy(storage::settle);
    }
}
