package org.quorate.ha.daemons.containment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What keeps a service from being paused, on a made-up /proc. */
@SuppressWarnings("NullAway.Init") // JUnit sets the directory.
class PauseCheckTest {
    private static final String LOCAL_MOUNTS = """
            20 1 8:1 / / rw - ext4 /dev/sda1 rw
            21 20 0:5 / /dev rw - devtmpfs udev rw
            22 20 0:45 / /etc/pve rw - fuse /dev/fuse rw
            """;
    private static final String NFS = "30 20 0:50 / /mnt rw - nfs4 filer:/data rw\n";

    @TempDir
    Path root;

    private boolean isOverdue;

    private Path inProc(String path) throws IOException {
        Path file = root.resolve("proc/" + path);
        Files.createDirectories(file.resolveSibling(""));
        Files.deleteIfExists(file);
        return file;
    }

    private void link(String path, String target) throws IOException {
        Files.createSymbolicLink(inProc(path), Path.of(target));
    }

    private void mount(String onHost, String inService) throws IOException {
        Files.writeString(inProc("self/mountinfo"), LOCAL_MOUNTS + onHost);
        Files.writeString(inProc("7/mountinfo"), LOCAL_MOUNTS + onHost + inService);
    }

    private void open(String target, int mountId) throws IOException {
        link("7/fd/3", target);
        Files.writeString(inProc("7/fdinfo/3"), "pos:\t0\nmnt_id:\t" + mountId + "\n");
    }

    private void map(String device, String path) throws IOException {
        Files.writeString(
                inProc("7/maps"),
                "1000-2000 rw-p 00000000 00:00 0 \n2000-3000 rw-s 00000000 " + device + " 12     " + path + "\n");
    }

    @BeforeEach
    void startALocalService() throws IOException {
        link("self/ns/net", "net:[1]");
        link("7/ns/net", "net:[1]");
        link("self/ns/mnt", "mnt:[2]");
        link("7/ns/mnt", "mnt:[3]");
        mount(NFS, "");
        open(Files.createFile(root.resolve("log")).toString(), 20);
        map("00:01", "/dev/zero (deleted)");
    }

    private void examine() throws IOException {
        new OpenFiles(
                        root.resolve("proc"),
                        new SharedStorage(root, new HungExits(root.resolve("proc"))),
                        () -> isOverdue)
                .requireLocal("7");
    }

    private void assertKilled(String reason) {
        assertThatIOException().isThrownBy(this::examine).withMessageContaining(reason);
    }

    @Test
    void aLocalServiceIsPausedBesideANetworkMountThatItDoesNotUse() {
        assertThatNoException().isThrownBy(this::examine);
    }

    @Test
    void aFileThatIsOpenOrMappedOnSharedStorageRulesAPauseOut() throws IOException {
        map("00:32", "/mnt/index");
        assertKilled("/mnt/index mapped");
        open("/mnt/table", 30);
        assertKilled("/mnt/table open");
        open("/detached", 99);
        assertKilled("/detached open");
    }

    @Test
    void aDeviceOrAnUnknownDescriptorRulesAPauseOut() throws IOException {
        map("00:05", "/dev/sdb");
        assertKilled("/dev/sdb mapped");
        open("/dev/full", 21);
        assertKilled("/dev/full open");
        open("anon_inode:[io_uring]", 15);
        assertKilled("io_uring");
    }

    @Test
    void aMountThatMayHaveDirtyPagesRulesAPauseOut() throws IOException {
        for (String kind : List.of("xfs /dev/sdb", "zfs tank/data", "fuse.rclone remote:", "futurefs none")) {
            mount("30 20 8:16 / /mnt rw - " + kind + " rw\n", "");
            assertKilled("may have written to /mnt");
        }
        mount("", NFS);
        assertKilled("may have written to /mnt");
    }

    @Test
    void whatCannotBeExaminedRulesAPauseOut() throws IOException {
        isOverdue = true;
        assertKilled("in time");
        link("7/ns/net", "net:[9]");
        assertKilled("network namespace");
    }

    @Test
    void onlyAStopThatSendsASignalIsHarmless() {
        String nginx =
                "Id=nginx.service\nOnFailure=\nPIDFile=/run/nginx.pid\nExecStop={ path=/sbin/start-stop-daemon ; argv[]=/sbin/start-stop-daemon --stop }\n";
        assertThatNoException().isThrownBy(() -> PauseCheck.requireHarmlessStop(nginx));
        for (String line : List.of(
                "ExecStop={ path=/usr/bin/docker ; }",
                "ExecStop={ path=/usr/bin/pg_ctlcluster ; }",
                "ExecStop={ path=/sbin/start-stop-daemon ; argv[]=/sbin/start-stop-daemon --stop --remove-pid }",
                "ExecStop={ path=/sbin/start-stop-daemon ; argv[]=/sbin/start-stop-daemon --stop $OPTIONS }",
                "PIDFile=/mnt/app.pid",
                "ExecStopPost={ path=/bin/umount ; }",
                "BoundBy=helper.service")) {
            assertThatIOException()
                    .isThrownBy(() -> PauseCheck.requireHarmlessStop(nginx + line))
                    .withMessageContaining(line.substring(0, line.indexOf('=')));
        }
    }

    @Test
    void onlyIdleConnectionsOfClientsAndOfThisNodeAreKept() throws IOException {
        Files.writeString(inProc("net/tcp"), """
                  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode
                   0: 00000000:0050 00000000:0000 0A 00000000:00000000 00:00000000 00000000     0        0 1 1 0
                   1: 010200C0:0050 090200C0:0001 01 00000000:00000010 00:00000000 00000000     0        0 2 1 0
                   2: 010200C0:0050 090200C0:0002 01 00000A00:00000000 00:00000000 00000000     0        0 3 1 0
                   3: 010200C0:9000 090200C0:0003 01 00000000:00000000 00:00000000 00000000     0        0 4 1 0
                   4: 0100007F:9001 0100007F:0004 01 00000000:00000000 00:00000000 00000000     0        0 5 1 0
                   5: 010200C0:9002 090200C0:0005 01 00000A00:00000000 00:00000000 00000000     0        0 6 1 0
                """);
        assertThat(TcpSocket.unsafeAmong(Set.of("1", "2", "3", "4", "5"), root.resolve("proc/net")))
                .extracting(TcpSocket::peerPort)
                .containsExactly(2, 3);
    }
}
