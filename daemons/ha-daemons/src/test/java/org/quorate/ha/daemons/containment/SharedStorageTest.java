package org.quorate.ha.daemons.containment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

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

    private HungExits exits = new HungExits(Path.of("/nonexistent"));

    /** Returns the cgroup of process 7. */
    private ControlGroup scope() {
        return new ControlGroup(root.resolve("scope"));
    }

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
                .isThrownBy(new SharedStorage(root, new HungExits(root.resolve("proc")))::settle)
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
        write("scope/cgroup.procs", "7\n");
        exits = new HungExits(root.resolve("proc"));
        return new SharedStorage(root, exits, root.resolve("sync").toString());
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
        storage.noteOpenFiles(scope(), false);
        storage.settle();
        assertThat(root.resolve("sync.calls")).hasContent("[--file-system -- /mnt/a b]");
    }

    private void program(String path, String script) throws IOException {
        write(path, "#!/bin/sh\n" + script + "\n");
        assertThat(root.resolve(path).toFile().setExecutable(true)).isTrue();
    }

    @Test
    void aPoolOnASharedDiskMustBeExportedEvenIfNothingOfItIsMounted() throws IOException {
        Path names = Files.createDirectories(root.resolve("sys/class/block"));
        Files.createSymbolicLink(names.resolve("sdb"), disk("8:16", ISCSI));
        Files.createSymbolicLink(names.resolve("sdc"), disk("8:32", SATA));
        write("proc/spl/kstat/zfs/tank/state", "ONLINE\n");
        program("sbin/zpool", "printf 'tank\\t1G\\n\\t/dev/sdb\\t1G\\n'");
        assertThatIOException()
                .isThrownBy(storage("", "")::settle)
                .withMessage("the ZFS pool tank, which is on /dev/sdb (iSCSI), is still imported");
        program("sbin/zpool", "printf 'tank\\t1G\\n\\t/dev/sdc\\t1G\\n'");
        assertThatNoException().isThrownBy(storage("30 20 0:60 / /tank rw - zfs tank rw\n", "exit 1")::settle);
    }

    @Test
    void anImageThatIsOpenForReadingNeedsNoAnswerButDirtyPagesStillDo() throws IOException {
        openOnNfs("/mnt/a b/debian.iso");
        write("proc/7/fdinfo/0", "pos:\t0\nflags:\t02100000\nmnt_id:\t30\n");
        SharedStorage clean = storage(NFS, "[ $# = 0 ]");
        clean.noteOpenFiles(scope(), false);
        assertThatNoException().isThrownBy(clean::settle);
        assertThatIOException().isThrownBy(storage(NFS, "exit 1")::settle);

        write("proc/7/fdinfo/0", "pos:\t0\nflags:\t02100002\nmnt_id:\t30\n");
        SharedStorage written = storage(NFS, "[ $# = 0 ]");
        written.noteOpenFiles(scope(), false);
        assertThatIOException().isThrownBy(written::settle);
    }

    private void task(String directory, boolean isExiting) throws IOException {
        stat(directory, "D", isExiting, 2);
    }

    private void stat(String directory, String state, boolean isExiting, int threads) throws IOException {
        write(
                "proc/" + directory + "/stat",
                "7 (kvm) %s 1 7 7 0 -1 %d 0 0 0 0 0 0 0 0 20 0 %d 0 4711".formatted(state, isExiting ? 4 : 0, threads));
    }

    /** Notes the files of process 7, and lets it lose them in its exit, which the next attempt finds. */
    private SharedStorage killed(String mounts) throws IOException {
        SharedStorage storage = storage(mounts, "[ $# = 0 ]");
        write("proc/7/mountinfo", ROOT + mounts);
        task("7", false);
        storage.noteOpenFiles(scope(), false);
        task("7", true);
        task("7/task/7", true);
        Files.delete(root.resolve("proc/7/mountinfo"));
        storage.noteOpenFiles(scope(), false);
        return storage;
    }

    @Test
    void aVmMayHangInItsExitOnAnImageThatItOnlyReads() throws IOException {
        write("etc/fstab", "/dev/sda1 / ext4 defaults 0 1\n");
        openOnNfs("/mnt/a b/debian.iso", "/var/lib/vz/disk.raw", "/dev/kvm", "anon_inode:[io_uring]");
        write("proc/7/fdinfo/0", "flags:\t0100000\nmnt_id:\t30\n");
        write("proc/7/fdinfo/1", "flags:\t0100002\nmnt_id:\t20\n");
        write("proc/7/fdinfo/2", "flags:\t0100002\nmnt_id:\t21\n");
        for (String mounts : List.of(NFS, NFS.replace(" rw", " ro"))) {
            SharedStorage storage = killed(mounts);
            task("7/task/8", false);
            assertThat(exits.areHarmless(scope()))
                    .as("with a thread in a system call")
                    .isFalse();
            task("7/task/8", true);
            assertThat(exits.areHarmless(scope())).isTrue();

            stat("7", "Z", true, 2);
            write("scope/cgroup.procs", "");
            new SharedStorage(root, exits).noteOpenFiles(scope(), false);
            assertThat(exits.areHarmless(scope()))
                    .as("without its leader, in a later containment")
                    .isTrue();
            stat("7", "Z", true, 1);
            assertThat(exits.areHarmless(scope()))
                    .as("if something unknown populates the cgroup")
                    .isFalse();
            assertThatNoException().isThrownBy(storage::settle);
        }
    }

    @Test
    void aHungExitIsNotHarmlessWithAWritableFileOrDeviceThatMayBeShared() throws IOException {
        for (String target : List.of("/mnt/a b/disk.raw", "/dev/vfio/vfio")) {
            Files.deleteIfExists(root.resolve("proc/7/fd/0"));
            openOnNfs(target);
            SharedStorage _ = killed(NFS);
            assertThat(exits.areHarmless(scope())).as(target).isFalse();
        }
    }

    @Test
    void aProcessWithoutAnImageExplainsNoHang() throws IOException {
        openOnNfs("/dev/null");
        SharedStorage _ = killed(NFS);
        assertThat(exits.areHarmless(scope())).isFalse();
    }

    @Test
    void aProcessThatHangsInTheKernelNeedsAnAnswerFromEachServerThatItCanWriteTo() throws IOException {
        openOnNfs("/mnt/a b/spool/job");
        write("proc/7/fdinfo/0", "flags:\t0100000\nmnt_id:\t30\n");
        SharedStorage renaming = storage(NFS, "[ $# = 0 ]");
        renaming.noteOpenFiles(scope(), true);
        assertThatIOException().isThrownBy(renaming::settle);

        write("proc/7/mountinfo", ROOT + NFS.replace("b rw", "b ro"));
        SharedStorage reading = storage(NFS, "[ $# = 0 ]");
        reading.noteOpenFiles(scope(), true);
        assertThatNoException().isThrownBy(reading::settle);
    }

    @Test
    void aProcessThatWasInItsExitBeforeTheKillMayHaveHadAnythingOpen() throws IOException {
        SharedStorage storage = storage(NFS, "");
        openOnNfs();
        task("7", true);
        task("7/task/7", true);
        storage.noteOpenFiles(scope(), false);
        assertThat(exits.areHarmless(scope())).isFalse();
    }

    @Test
    void onlyAFuseFileSystemThatTheServiceWritesToMustBeUnmounted() throws IOException {
        String mounts = """
                30 20 0:50 / /mnt/cloud rw - fuse.s3fs s3fs rw
                31 20 0:51 / /etc/pve rw - fuse /dev/fuse rw
                32 20 0:52 / /var/lib/lxcfs rw - fuse.lxcfs lxcfs rw
                """;
        openOnNfs("/etc/pve/a");
        write("proc/7/mountinfo", ROOT + mounts);
        write("proc/7/fdinfo/0", "flags:\t01\nmnt_id:\t31\n");
        Path directory = Files.createSymbolicLink(root.resolve("proc/7/cwd"), Path.of("/"));
        SharedStorage storage = storage(mounts, "");
        storage.noteOpenFiles(scope(), false);
        assertThatNoException().isThrownBy(storage::settle);

        write("proc/7/fdinfo/0", "flags:\t01\nmnt_id:\t30\n");
        storage.noteOpenFiles(scope(), false);
        assertThatIOException().isThrownBy(storage::settle).withMessageContaining("FUSE file system on /mnt/cloud");
        write("proc/self/mountinfo", ROOT);
        assertThatNoException().isThrownBy(storage::settle);

        write("proc/7/fdinfo/0", "flags:\t01\nmnt_id:\t20\n");
        Files.delete(directory);
        Files.createSymbolicLink(directory, Path.of("/mnt/cloud/work"));
        SharedStorage working = storage(mounts, "");
        working.noteOpenFiles(scope(), false);
        assertThatIOException().isThrownBy(working::settle).withMessageContaining("FUSE file system on /mnt/cloud");
    }

    @Test
    void aClosedFileMustHaveLeftRclonesCache() throws IOException {
        SharedStorage storage = storage("30 20 0:50 / /mnt/cloud rw - fuse.rclone s3: rw\n", "");
        write("proc/9/comm", "rclone\n");
        write("proc/9/cmdline", "rclone\0mount\0");
        write("proc/9/environ", "HOME=/root\0");
        write("proc/9/root/root/.cache/rclone/vfsMeta/s3/a", "{\n\t\"Dirty\": true\n}");
        assertThatIOException().isThrownBy(storage::settle).withMessage("rclone has not uploaded s3/a yet");
        write("proc/9/cmdline", "rclone\0mount\0--cache-dir\0/cache\0");
        write("proc/9/root/cache/vfsMeta/s3/b", "{\n\t\"Dirty\": false\n}");
        assertThatNoException().isThrownBy(storage::settle);
    }

    @Test
    void aDrbdDeviceThatRefusesAFlushMustBeSecondary() throws IOException, InterruptedException {
        Path node = Files.createDirectories(root.resolve("dev")).resolve("drbd7");
        assumeTrue(
                new ProcessBuilder("mknod", node.toString(), "b", "147", "7")
                                .start()
                                .waitFor()
                        == 0,
                "this needs root");
        disk("147:7", "virtual/block/drbd7");
        // The guard follows only descriptors that point into /dev.
        openOnNfs("/dev/.." + node);
        SharedStorage storage = storage("", "[ $# = 0 ]");
        storage.noteOpenFiles(scope(), false);
        assertThatIOException().as("without drbdsetup").isThrownBy(storage::settle);
        String state = """
                echo 'exists resource name:other role:Secondary suspended:no
                exists device name:other volume:0 minor:70 disk:UpToDate
                exists resource name:vm role:%s suspended:quorum
                exists connection name:vm peer-node-id:1 conn-name:b connection:Connecting role:Secondary
                exists device name:vm volume:0 minor:7 disk:UpToDate quorum:no'
                """;
        program("sbin/drbdsetup", state.formatted("Primary"));
        assertThatIOException().isThrownBy(storage::settle).withMessageContaining("have not ended");
        program("sbin/drbdsetup", state.formatted("Secondary"));
        assertThatNoException().isThrownBy(storage::settle);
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
        storage.noteOpenFiles(scope(), false);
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
        storage.noteOpenFiles(scope(), false);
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
