package org.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedStorageScanTest {
    private static final String MOUNTS = """
            20 1 8:1 / / rw shared:1 - ext4 /dev/sda1 rw
            21 20 0:50 / /srv/my\\040share rw - nfs4 filer:/export rw
            22 20 253:0 / /srv/san rw shared:2 - xfs /dev/mapper/san rw
            23 20 0:51 / /srv/tree rw - btrfs /dev/mapper/san rw
            24 20 0:52 / /srv/host rw - virtiofs host rw
            25 20 254:16 / /srv/moved rw - ext4 /dev/vdb rw
            """;

    @TempDir
    Path root;

    private final Set<String> sids = new HashSet<>();

    private Path device(String path, String number) throws IOException {
        Path device = Files.createDirectories(root.resolve("sys/devices").resolve(path));
        link("sys/class/block/" + device.getFileName(), device.toString());
        link("sys/dev/block/" + number, device.toString());
        return device;
    }

    private void link(String path, String target) throws IOException {
        Files.createDirectories(root.resolve(path).resolveSibling(""));
        Files.createSymbolicLink(root.resolve(path), Path.of(target));
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).resolveSibling(""));
        Files.writeString(root.resolve(path), text);
    }

    private void process(String sid, String group, String directory, String file, int mountId) throws IOException {
        sids.add(sid);
        String process = "proc/" + sids.size();
        write(process + "/cgroup", "0::" + group + "\n");
        write(process + "/mountinfo", MOUNTS);
        write(process + "/fdinfo/3", "pos:\t0\nmnt_id:\t" + mountId + "\n");
        link(process + "/fd/3", file);
        link(process + "/cwd", directory);
    }

    @Test
    void openFilesDevicesAndWorkingDirectoriesAreTracedToTheirStorage() throws IOException {
        write(device("pci0/ata1/host0/block/sda/sda1", "8:1") + "/partition", "1");
        Path lun = device("platform/host3/session1/target3:0:0/block/sdb/sdb1", "8:17");
        write(lun + "/partition", "1");
        Path mapped = device("virtual/block/dm-0", "253:0");
        write(mapped + "/dm/name", "san\n");
        link(mapped + "/slaves/sdb1", lun.toString());
        device("virtual/block/drbd0", "147:0");
        write(
                device("virtual/nvme-subsystem/nvme-subsys0/nvme0n1", "259:0")
                        .resolveSibling("nvme0/transport")
                        .toString(),
                "pcie\n");
        write(
                device("virtual/nvme-subsystem/nvme-subsys1/nvme1n1", "259:1")
                        .resolveSibling("nvme1/transport")
                        .toString(),
                "tcp\n");

        process("systemd:local.service", "/system.slice/local.service", "/srv/sandbox", "/srv/log", 20);
        process("systemd:cwd.service", "/system.slice/cwd.service/worker", "/srv/my share/a", "socket:[1]", 9);
        process("systemd:db@1.service", "/system.slice/system-db.slice/db@1.service", "/srv/none", "/srv/san/a", 22);
        process("systemd:tree.service", "/system.slice/tree.service", "/srv/none", "/srv/tree/a", 23);
        process("systemd:user.service", "/user.slice/app.slice/user.service", "/srv/san", "/a", 20);
        write("proc/self/mountinfo", MOUNTS);
        process("systemd:host.service", "/system.slice/host.service", "/srv/none", "/srv/host/a", 24);
        process("systemd:moved.service", "/system.slice/moved.service", "/srv/none", "/srv/moved/a", 25);
        process("vm:100", "/qemu.slice/100.scope", "/srv/none", "/dev/drbd0", 5);
        process("vm:101", "/qemu.slice/101.scope", "/srv/none", "/dev/nvme0n1", 5);
        process("vm:102", "/qemu.slice/102.scope", "/srv/none", "/dev/nvme1n1", 5);

        assertThat(new SharedStorageScan(root).find(sids))
                .containsOnly(
                        entry("systemd:cwd.service", "/srv/my share (nfs4)"),
                        entry("systemd:db@1.service", "/srv/san (iSCSI)"),
                        entry("systemd:tree.service", "/srv/tree (iSCSI)"),
                        entry("systemd:host.service", "/srv/host (virtiofs)"),
                        entry("systemd:moved.service", "/srv/moved (/dev/vdb, which is not mounted at boot)"),
                        entry("vm:100", "/dev/drbd0 (drbd)"),
                        entry("vm:102", "/dev/nvme1n1 (NVMe-oF)"));
    }
}
