package org.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ZfsPoolsTest {
    private static final String MOUNTS = """
            20 1 0:20 / / rw - zfs rpool/ROOT/pve-1 rw
            21 20 0:21 / /tank rw - zfs tank/data rw
            """;

    @TempDir
    Path root;

    private void write(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).resolveSibling(""));
        Files.writeString(root.resolve(path), text);
    }

    private void link(String path, Path target) throws IOException {
        Files.createDirectories(root.resolve(path).resolveSibling(""));
        Files.createSymbolicLink(root.resolve(path), target);
    }

    private BlockDevice disk(String path) throws IOException {
        Path device = Files.createDirectories(root.resolve("sys/devices/" + path));
        link("sys/class/block/" + device.getFileName(), device);
        return new BlockDevice(device);
    }

    private void program(String path, String script) throws IOException {
        write(path, "#!/bin/sh\n" + script + "\n");
        assertThat(root.resolve(path).toFile().setExecutable(true)).isTrue();
    }

    private NodeStorage node() throws IOException {
        return new NodeStorage(root);
    }

    private StorageKind kindWith(String log) throws IOException {
        program(
                "sbin/zpool",
                "printf 'tank\\t1G\\n\\tmirror-0\\t1G\\n\\t/dev/sda\\t-\\nlogs  -  -\\n\\t" + log + "\\t-\\n'");
        NodeStorage node = node();
        StorageKind kind = node.kindOf(node.mounts().getLast());
        assertThat(node.unreleased()).hasSize(kind == StorageKind.LOCAL ? 0 : 1);
        return kind;
    }

    private void importAfter(int seconds) throws IOException {
        write(
                "proc/spl/kstat/zfs/tank/iostats",
                "31 1 0x01 18 4896 " + seconds + "000000000 99000000000\nname type data\n");
    }

    @BeforeEach
    void attachDisks() throws IOException {
        write("proc/self/mountinfo", MOUNTS);
        write("proc/spl/kstat/zfs/arcstats", "");
        write("proc/spl/kstat/zfs/rpool/state", "ONLINE\n");
        importAfter(60);
        disk("pci0/ata1/host0/block/sda");
        disk("platform/host3/session1/target3:0:0/block/sdb");
        disk("pci0/virtio2/block/vdb");
    }

    @Test
    void aPoolAndItsVolumesAreAsSharedAsItsDisks() throws IOException {
        BlockDevice volume = disk("virtual/block/zd16");
        BlockDevice other = disk("virtual/block/zd0");
        link("dev/zvol/tank/data/vm-100-disk-0", Path.of("../../../zd16"));
        assertThat(kindWith("/dev/sda")).isEqualTo(StorageKind.LOCAL);
        assertThat(node().kindOf(volume)).isEqualTo(StorageKind.LOCAL);
        assertThat(kindWith("/dev/sdb")).isEqualTo(StorageKind.SHARED);
        assertThat(node().kindOf(volume)).isEqualTo(StorageKind.SHARED);
        assertThat(node().kindOf(other)).isEqualTo(StorageKind.LOCAL);
        assertThat(node().describeIfShared(volume).orElseThrow()).contains("tank", "iSCSI");
    }

    @Test
    void aPoolOnADiskOfUnknownKindIsLocalOnlyIfTheBootHasImportedIt() throws IOException {
        // The boot's imports have ended after 9 s.
        program("bin/systemctl", "echo 9000000");
        write("etc/zfs/zpool.cache", "x\0\0\0\4tank");
        assertThat(kindWith("/dev/vdb")).as("imported by a service").isEqualTo(StorageKind.UNKNOWN);
        importAfter(8);
        assertThat(kindWith("/dev/vdb")).isEqualTo(StorageKind.LOCAL);
        assertThat(kindWith("/dev/sdb")).isEqualTo(StorageKind.SHARED);
        assertThat(kindWith("/dev/disk/by-id/gone")).isEqualTo(StorageKind.UNKNOWN);
        write("etc/zfs/zpool.cache", "x\0\0\0\5tank2");
        assertThat(kindWith("/dev/vdb")).as("found by a scan").isEqualTo(StorageKind.UNKNOWN);
        link("etc/systemd/system/zfs-import.target.wants/zfs-import@tank.service", Path.of("zfs-import@.service"));
        assertThat(kindWith("/dev/vdb")).isEqualTo(StorageKind.LOCAL);
    }

    @Test
    void aSataDiskThatHasDiedLeavesAPoolOfTheBootLocal() throws IOException {
        String dead = "/dev/disk/by-id/ata-ST4000_Z1-part1";
        assertThat(kindWith(dead)).isEqualTo(StorageKind.UNKNOWN);
        link("etc/systemd/system/zfs-import.target.wants/zfs-import@tank.service", Path.of("zfs-import@.service"));
        assertThat(kindWith(dead)).isEqualTo(StorageKind.LOCAL);
    }

    @Test
    void theBootPoolIsLocal() throws IOException {
        write("proc/self/mountinfo", MOUNTS.replace("/tank", "/boot"));
        assertThat(kindWith("/dev/vdb")).isEqualTo(StorageKind.LOCAL);
    }

    @Test
    void aPoolThatHangsIsNotReleased() throws IOException {
        program("sbin/zpool", "exec sleep 600");
        assertThat(node().unreleased()).singleElement().asString().contains("tank, whose disks are unknown");
    }

    @Test
    void thePoolsOfAContainersHostDoNotCount() throws IOException {
        write("run/systemd/container", "lxc\n");
        assertThat(node().unreleased()).isEmpty();
    }

    @Test
    void theForecastNamesWhatTheGuardWaitsFor() throws IOException {
        kindWith("/dev/sdb");
        write("proc/self/mountinfo", MOUNTS + """
                30 20 0:30 / /mnt/nfs rw - nfs4 filer:/a rw
                31 20 0:31 / /mnt/cloud rw - fuse.rclone s3: rw
                32 20 0:32 / /etc/pve rw - fuse /dev/fuse rw
                """);
        assertThat(ResetForecast.of(root).forGuests())
                .satisfiesExactly(
                        pool -> assertThat(pool).isEqualTo(node().unreleased().getFirst()),
                        fuse -> assertThat(fuse).contains("FUSE").endsWith(": /mnt/cloud (fuse.rclone)"),
                        nfs -> assertThat(nfs).contains("does not answer").endsWith(": /mnt/nfs (nfs4)"));
    }
}
