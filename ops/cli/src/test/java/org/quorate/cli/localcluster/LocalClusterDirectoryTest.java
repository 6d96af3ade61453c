package org.quorate.cli.localcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the directory of a local cluster. */
final class LocalClusterDirectoryTest {
    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    private Path directory;

    @Test
    void everythingIsInOneFolderThatOnlyItsOwnerCanEnter() throws IOException {
        Path folder = directory.resolve("up");
        LocalClusterDirectory made = LocalClusterDirectory.create(folder, 3, 2);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder)))
                .isEqualTo("rwx------");
        assertThat(folder.resolve("authkey")).hasSize(256);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("authkey"))))
                .isEqualTo("r--------");
        LocalClusterDaemon second = Objects.requireNonNull(made.node(2));
        assertThat(Files.readString(second.configuration()))
                .contains("crypto_cipher: aes256", "crypto_hash: sha256", "keyfile: " + folder.resolve("authkey"))
                .contains("ring0_addr: 127.0.0.3", "ring1_addr: 127.0.1.3", "nodeid: 3")
                .contains("logfile: " + second.log());
        assertThat(made.running()).isEmpty();
        assertThat(made.node(4)).isNull();

        LocalClusterDirectory found = Objects.requireNonNull(LocalClusterDirectory.open(folder));
        assertThat(found.nodes()).hasSize(3);
        assertThat(found.links()).isEqualTo(2);

        found.delete();
        assertThat(folder).doesNotExist();
    }

    @Test
    void otherFoldersAreNotTakenForOne() throws IOException {
        assertThat(LocalClusterDirectory.open(directory)).isNull();
        assertThat(LocalClusterDirectory.open(directory.resolve("none"))).isNull();
        Files.writeString(directory.resolve("playground.properties"), "nodes=1000000\nlinks=1\n");
        assertThatIOException()
                .isThrownBy(() -> LocalClusterDirectory.open(directory))
                .withMessageContaining("damaged");
    }

    /**
     * The machine's own cluster may also use a loopback address, and need corosync's default ports from 5405 upwards.
     */
    @Test
    void eachHasPortsOfItsOwn() throws IOException {
        LocalClusterDirectory made = LocalClusterDirectory.create(directory.resolve("up"), 2, 2);
        LocalClusterDaemon second = made.nodes().getLast();
        String text = Files.readString(second.configuration());
        assertThat(text).contains("sched_rr: no").contains("linknumber: 1").doesNotContain("port: 5405");
        Matcher port = Pattern.compile("mcastport: (\\d+)").matcher(text);
        assertThat(port.find()).isTrue();
        int first = Integer.parseInt(port.group(1));
        assertThat(first)
                .isBetween(
                        LinkPortAllocator.FIRST,
                        LinkPortAllocator.FIRST + (LinkPortAllocator.CHOICES - 1) * LocalClusterDirectory.MAX_LINKS)
                .isLessThan(32_768 - LocalClusterDirectory.MAX_LINKS);

        LocalClusterDirectory found = Objects.requireNonNull(LocalClusterDirectory.open(made.directory()));
        assertThat(found.takenAddress()).isNull();
        InetAddress address = InetAddress.ofLiteral("127.0.1.2");
        try (DatagramSocket _ = new DatagramSocket(new InetSocketAddress(address, first + 1))) {
            assertThat(found.takenAddress()).isEqualTo("127.0.1.2:" + (first + 1));
            int choice = (first - LinkPortAllocator.FIRST) / LocalClusterDirectory.MAX_LINKS;
            assertThat(LinkPortAllocator.choose(found.nodes(), 2, choice)).isNotEqualTo(first);
        }
    }

    @Test
    void whatWasBegunAndNotFinishedIsNoObstacle() throws IOException {
        Path folder = directory.resolve("up");
        Files.createDirectories(folder.resolve("node1"));
        Files.writeString(folder.resolve("playground.properties.new"), "nodes=3\nmaker=999999999\n");
        assertThat(LocalClusterDirectory.open(folder)).isNull();
        LocalClusterDirectory made = LocalClusterDirectory.create(folder, 1, 1);
        assertThat(made.directory()).isDirectoryNotContaining("glob:**.new");

        Files.move(folder.resolve("playground.properties"), folder.resolve("playground.properties.new"));
        assertThat(LocalClusterDirectory.removeUnfinished(folder)).isTrue();
        assertThat(folder).doesNotExist();
        assertThat(LocalClusterDirectory.removeUnfinished(folder)).isFalse();
    }

    /** In /tmp, anyone can create the directory first, and put symbolic links into it while it is being removed. */
    @Test
    void whatAnotherUserHasBegunIsLeftAlone() throws IOException {
        Path folder = Files.createDirectory(directory.resolve("up"));
        Path unfinished = Files.writeString(folder.resolve("playground.properties.new"), "nodes=3\nmaker=999999999\n");
        Path link = Files.createSymbolicLink(directory.resolve("link"), folder);
        assertThat(LocalClusterDirectory.removeUnfinished(link)).isFalse();
        assumeTrue(LocalClusterDirectory.isRoot(), "only root can give a folder away");
        Files.setAttribute(folder, "unix:uid", 65534);
        assertThat(LocalClusterDirectory.removeUnfinished(folder)).isFalse();
        assertThatExceptionOfType(FileAlreadyExistsException.class)
                .isThrownBy(() -> LocalClusterDirectory.create(folder, 1, 1));
        assertThat(unfinished).exists();
    }

    @Test
    void anEmptyFolderIsTakenAndAFullOneIsNot() throws IOException {
        assertThat(LocalClusterDirectory.create(directory, 1, 1).nodes()).hasSize(1);
        Path other = Files.createDirectory(directory.resolve("other"));
        Path file = Files.writeString(other.resolve("file"), "");
        assertThatExceptionOfType(FileAlreadyExistsException.class)
                .isThrownBy(() -> LocalClusterDirectory.create(other, 1, 1));
        assertThat(file).exists();
    }

    @Test
    void aPathTooLongForSocketsIsRefusedBeforeAnythingIsMade() {
        Path folder = directory.resolve("x".repeat(100));
        assertThatIOException()
                .isThrownBy(() -> LocalClusterDirectory.create(folder, 1, 1))
                .withMessageContaining("too long");
        assertThat(folder).doesNotExist();
    }

    @Test
    void aPidFileOfAnotherProcessIsNotOurDaemon() throws IOException {
        LocalClusterDirectory made = LocalClusterDirectory.create(directory.resolve("up"), 1, 1);
        LocalClusterDaemon node = made.nodes().getFirst();
        Files.writeString(
                node.configuration().resolveSibling("corosync.pid"),
                ProcessHandle.current().pid() + "\n");
        assertThat(node.process()).isEmpty();
    }
}
