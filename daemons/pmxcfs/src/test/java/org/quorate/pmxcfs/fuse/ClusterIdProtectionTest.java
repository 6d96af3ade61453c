package org.quorate.pmxcfs.fuse;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.clusterfs.tree.ClusterId;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.pmxcfs.files.MountedFiles;
import org.quorate.pmxcfs.files.MountlessFileOperations;

/** Tries every kind of change on {@code cluster-id}, through the mount and as the control socket does (spec 60 §2.8). */
class ClusterIdProtectionTest {
    private static final ClusterId ID = new ClusterId("abcdefghijklmnopq234");

    @TempDir
    Path place;

    private MountedTree mounted;
    private Path id;
    private Path other;

    @BeforeEach
    void mount() throws Exception {
        assumeTrue(FuseMount.obstacle().isEmpty(), FuseMount.obstacle());
        assumeTrue(System.getProperty("user.name").equals("root"), "mounting for all users needs root");
        mounted = MountedTree.grouped(place, "n", 0);
        id = place.resolve("cluster-id");
        other = Files.writeString(place.resolve("other"), "x");
    }

    @AfterEach
    void unmount() {
        if (mounted != null) {
            mounted.close();
        }
    }

    private void generate() {
        mounted.files().service().ask(view -> ID.operationsFor(view.tree())).forEach(mounted::change);
    }

    private static void assertDenied(ThrowingCallable... calls) {
        assertThat(calls).allSatisfy(call -> assertThatThrownBy(call).isInstanceOf(AccessDeniedException.class));
    }

    @Test
    void nobodyCanMakeIt() {
        assertDenied(
                () -> Files.createFile(id), () -> Files.createDirectory(id), () -> Files.move(other, id, ATOMIC_MOVE));
        assertThat(id).doesNotExist();
    }

    @Test
    void theMountChangesNothing() throws Exception {
        generate();
        assertDenied(
                () -> FileChannel.open(id, WRITE).close(),
                () -> FileChannel.open(id, APPEND).close(),
                () -> Files.writeString(id, "y"),
                () -> Files.delete(id),
                () -> Files.move(id, other, ATOMIC_MOVE),
                () -> Files.move(other, id, ATOMIC_MOVE));
        assertThatThrownBy(() -> Files.setLastModifiedTime(id, FileTime.fromMillis(0)))
                .isInstanceOf(AccessDeniedException.class);
        assertThatThrownBy(() -> Files.setPosixFilePermissions(id, PosixFilePermissions.fromString("r--r-----")))
                .hasMessageContaining("Operation not permitted");
        Files.setPosixFilePermissions(id, PosixFilePermissions.fromString("rw-r-----"));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(id)))
                .isEqualTo("r--r-----");
        assertThat(Files.readString(id)).isEqualTo(ID.text() + "\n");
        Files.writeString(Files.createDirectory(place.resolve("d")).resolve("cluster-id"), "an ordinary file");
    }

    @Test
    void theOtherLocalPathsChangeNothing() {
        generate();
        MountedFiles files = mounted.files();
        MountlessFileOperations socket = new MountlessFileOperations(files, files.service());
        List<String> before = mounted.paths();
        for (String spelling : List.of("cluster-id", "//cluster-id", "./cluster-id", "../cluster-id")) {
            TreePath path = TreePath.of(spelling);
            assertThat(List.of(
                            socket.put(path, new byte[1]),
                            socket.remove(path),
                            socket.setTime(path, 1),
                            socket.rename(path, TreePath.of("moved")),
                            socket.rename(TreePath.of("other"), path)))
                    .as(spelling)
                    .containsOnly(Result.refused(Errno.EACCES));
        }
        assertThat(List.of(
                        files.truncate(ClusterId.PATH, 0),
                        files.write(ClusterId.PATH, 0, new byte[1]),
                        files.append(ClusterId.PATH, 0, new byte[1])))
                .map(files.service()::await)
                .containsOnly(Result.refused(Errno.EACCES));
        assertThat(mounted.paths()).isEqualTo(before);
        assertThat(id).hasContent(ID.text());
    }

    @Test
    void aDirectoryOfThatNameCanBeRemoved() throws Exception {
        mounted.change(new Operation.MakeDirectory(ClusterId.PATH));
        Files.delete(id);
        assertThat(id).doesNotExist();
    }

    @Test
    void inForcedLocalModeItCanOnlyBeRemoved() throws Exception {
        mounted.files().allowRemovalOfClusterId();
        generate();
        assertDenied(() -> Files.writeString(id, "y"), () -> Files.move(other, id, ATOMIC_MOVE));
        Files.move(id, other, ATOMIC_MOVE);
        generate();
        Files.delete(id);
        assertThat(mounted.paths()).containsExactlyInAnyOrder("corosync.conf", "other");
    }
}
