package org.quorate.ha.daemons.containment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which mounts keep a containment from being verified, on a made-up /proc, /sys and /etc. */
@SuppressWarnings("NullAway.Init") // JUnit sets the directory.
class SharedStorageTest {
    private static final String ROOT = "20 1 8:1 / / rw - ext4 /dev/sda1 rw\n";
    private static final String ISCSI = "platform/host3/session1/target3:0:0/3:0:0:1/block/sdb";
    private static final String SATA = "pci0000:00/0000:00:17.0/ata2/host1/target1:0:0/1:0:0:0/block/sdc";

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
        return new SharedStorage(root).mountThatMayBeShared().map(SharedStorage.Mount::point);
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
        assertThat(suspect("30 20 147:0 / /srv/data rw - ext4 /dev/drbd0 rw\n")).isPresent();
    }

    @Test
    void theClusterFileSystemIsNoDisk() throws IOException {
        assertThat(suspect("31 20 0:45 / /etc/pve rw - fuse /dev/fuse rw,user_id=0\n"))
                .isEmpty();
    }
}
