package org.quorate.pmxcfs.fuse;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.posix.file.DurableFile;

/** Tests on a real mount the behavior that the recordings do not cover. */
class FuseMountTest {
    private static final int GROUP = 33;

    @TempDir
    private Path directory;

    private Path place;

    /** Mounts at the first argument and stays until it is killed. */
    static final class Child {
        private Child() {}

        public static void main(String[] arguments) throws Exception {
            MountedTree mounted = MountedTree.local(Path.of(arguments[0]), "child", GROUP);
            System.out.println("mounted " + mounted.directory());
            Thread.sleep(60_000);
        }
    }

    @BeforeEach
    void aMountIsPossible() {
        assumeTrue(FuseMount.obstacle().isEmpty(), FuseMount.obstacle());
        assumeTrue(System.getProperty("user.name").equals("root"), "mounting for all users needs root");
        place = directory.resolve("mnt");
    }

    @Test
    void whatAKilledProcessLeftMountedIsTakenAway() throws Exception {
        Process child = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Child.class.getName(),
                        place.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (BufferedReader output = child.inputReader()) {
            assertThat(output.readLine()).isEqualTo("mounted " + place);
        }
        assertThat(SystemCalls.readlink(place + "/local")).isEqualTo("nodes/child");
        assertThatThrownBy(() -> MountedTree.local(place, "second", GROUP))
                .isInstanceOf(MountException.class)
                .hasMessageContaining("another file system of type fuse is mounted at " + place + " and is responding");
        child.destroyForcibly().waitFor();
        assertThatThrownBy(() -> SystemCalls.readlink(place + "/local")).hasMessageContaining("107");
        List<String> lines = new ArrayList<>();
        try (MountedTree mounted = MountedTree.local(place, "next", GROUP, lines)) {
            assertThat(SystemCalls.readlink(mounted.directory() + "/local")).isEqualTo("nodes/next");
        }
        assertThat(lines).containsExactly("removed the stale mount of a killed process at " + place);
    }

    @Test
    void whatItHidesIsNamed() throws Exception {
        Files.createDirectories(place.resolve("nodes"));
        Files.writeString(place.resolve("storage.cfg"), "dir: local");
        List<String> lines = new ArrayList<>();
        try (MountedTree mounted = MountedTree.local(place, "n", GROUP, lines)) {
            assertThat(SystemCalls.readdir(mounted.directory().toString())).doesNotContain("storage.cfg");
            assertThat(lines)
                    .containsExactly(
                            place
                                    + " is not empty; the mount hides these entries but does not delete them: nodes/, storage.cfg");
            lines.clear();
        }
        assertThat(place.resolve("storage.cfg")).hasContent("dir: local");
        for (int i = 0; i < 9; i++) {
            Files.createFile(place.resolve("a" + i));
        }
        try (MountedTree _ = MountedTree.local(place, "n", GROUP, lines)) {
            assertThat(lines)
                    .hasSize(1)
                    .first()
                    .asString()
                    .endsWith("does not delete them: a0, a1, a2, a3, a4, a5, a6, a7 and 3 more");
            lines.clear();
        }
    }

    @Test
    void itShowsWhenItIsUnmountedFromOutside() throws Exception {
        try (MountedTree mounted = MountedTree.local(place, "n", GROUP)) {
            assertThat(mounted.isMounted()).isTrue();
            assertThat(new ProcessBuilder("umount", place.toString()).start().waitFor())
                    .isZero();
            assertThat(mounted.isMounted()).isFalse();
        }
    }

    @Test
    void itEndsAlsoUnderThoseWhoUseIt() throws Exception {
        int fd;
        try (MountedTree mounted = MountedTree.local(place, "n", GROUP)) {
            fd = SystemCalls.open(mounted.directory() + "/.members", "RDONLY");
            assertThat(SystemCalls.read(fd, 0, 100)).isNotEmpty();
        }
        assertThatThrownBy(() -> SystemCalls.read(fd, 0, 100)).isInstanceOf(SystemCalls.Failed.class);
        assertThatThrownBy(() -> SystemCalls.close(fd)).hasMessageContaining("107");
    }

    /**
     * The names include invalid UTF-8, a name that looks like the escaped form of it, and two names that differ only in
     * such a byte.
     */
    @Test
    void namesAreBytes() throws Exception {
        try (MountedTree mounted = MountedTree.local(place, "n", GROUP)) {
            String top = mounted.directory().toString();
            List<String> names = List.of(
                    "Pl\uDCE4ne",
                    "Pl\uDCF6ne",
                    "Pl\u00E4ne",
                    "\uDCC3",
                    "a\uFFFDb",
                    "\uDCED\uDCB2\uDC80",
                    "\uD83D\uDE00",
                    "\u007F\n");
            for (String name : names) {
                SystemCalls.mkdir(top + "/" + name);
                SystemCalls.close(SystemCalls.open(top + "/" + name + "/" + name, "CREAT|WRONLY"));
                SystemCalls.truncate(top + "/" + name + "/" + name, name.length());
            }
            assertThat(SystemCalls.readdir(top)).containsAll(names);
            for (String name : names) {
                String directory = top + "/" + name;
                assertThat(SystemCalls.readdir(directory)).containsExactly(name);
                assertThat(SystemCalls.lstat(directory + "/" + name).size()).isEqualTo(name.length());
                SystemCalls.rename(directory + "/" + name, directory + "/x" + name);
                assertThat(SystemCalls.readdir(directory)).containsExactly("x" + name);
                SystemCalls.unlink(directory + "/x" + name);
                SystemCalls.rmdir(directory);
            }
            assertThat(SystemCalls.readdir(top)).doesNotContainAnyElementsOf(names);
            SystemCalls.mkdir(top + "/" + "x".repeat(1024));
            assertThat(SystemCalls.readdir(top)).contains("x".repeat(1024));
        }
    }

    /** The append happens while the kernel still caches the size that the file had before another node changed it. */
    @ParameterizedTest
    @ValueSource(strings = {"", "short\n", "this is longer than it was before\n"})
    void anAppendGoesToTheEndThatTheFileHas(String changed) throws Exception {
        try (MountedTree mounted = MountedTree.grouped(place, "n", GROUP)) {
            String file = mounted.directory() + "/keys";
            int fd = SystemCalls.open(file, "CREAT|WRONLY|APPEND");
            assertThat(SystemCalls.write(fd, -1, "as it was\n".getBytes(UTF_8))).isEqualTo(10);
            assertThat(SystemCalls.lstat(file).size()).isEqualTo(10);
            mounted.change(Operation.Write.truncateTo(TreePath.of("keys"), 0));
            mounted.change(new Operation.Write(TreePath.of("keys"), 0, changed.getBytes(UTF_8), false));
            assertThat(SystemCalls.write(fd, -1, "one\n".getBytes(UTF_8))).isEqualTo(4);
            assertThat(SystemCalls.write(fd, -1, "two\n".getBytes(UTF_8))).isEqualTo(4);
            SystemCalls.close(fd);
            int read = SystemCalls.open(file, "RDONLY");
            assertThat(new String(SystemCalls.read(read, 0, 100), UTF_8)).isEqualTo(changed + "one\ntwo\n");
            SystemCalls.close(read);
        }
    }

    @Test
    void manyCallersAtATime() throws Exception {
        int callers = 8;
        int files = 40;
        try (MountedTree mounted = MountedTree.grouped(place, "n", GROUP);
                ExecutorService pool = Executors.newFixedThreadPool(callers)) {
            List<Future<?>> all = new ArrayList<>();
            for (int caller = 0; caller < callers; caller++) {
                Path own = Files.createDirectory(mounted.directory().resolve("d" + caller));
                all.add(pool.submit(() -> {
                    for (int i = 0; i < files; i++) {
                        String path = own + "/f" + i;
                        int fd = SystemCalls.open(path + ".tmp", "WRONLY|CREAT|EXCL");
                        SystemCalls.write(fd, 0, ("content " + i).getBytes(UTF_8));
                        SystemCalls.close(fd);
                        SystemCalls.rename(path + ".tmp", path);
                    }
                    return null;
                }));
            }
            for (Future<?> each : all) {
                each.get();
            }
            for (int caller = 0; caller < callers; caller++) {
                String own = mounted.directory() + "/d" + caller;
                assertThat(SystemCalls.readdir(own)).hasSize(files);
                assertThat(Files.readString(Path.of(own, "f" + (files - 1)))).isEqualTo("content " + (files - 1));
            }
        }
    }

    @Test
    void oneOfManyTakesALock() throws Exception {
        int callers = 8;
        try (MountedTree mounted = MountedTree.grouped(place, "n", GROUP);
                ExecutorService pool = Executors.newFixedThreadPool(callers)) {
            String top = mounted.directory().toString();
            SystemCalls.mkdir(top + "/priv");
            SystemCalls.mkdir(top + "/priv/lock");
            List<Future<Boolean>> all = new ArrayList<>();
            for (int caller = 0; caller < callers; caller++) {
                all.add(pool.submit(() -> {
                    try {
                        SystemCalls.mkdir(top + "/priv/lock/one");
                        return true;
                    } catch (SystemCalls.Failed taken) {
                        assertThat(taken.error()).isEqualTo("EEXIST");
                        return false;
                    }
                }));
            }
            int winners = 0;
            for (Future<Boolean> each : all) {
                winners += each.get() ? 1 : 0;
            }
            assertThat(winners).isEqualTo(1);
        }
    }

    @Test
    void syncsWaitForTheDiskAndBlockNoOtherRequest() throws Exception {
        BlockingQueue<Consumer<Boolean>> syncs = new LinkedBlockingQueue<>();
        Path file = place.resolve("f");
        List<Callable<?>> calls = List.of(
                () -> Files.writeString(file, "a", StandardOpenOption.SYNC),
                () -> Files.writeString(file, "b", StandardOpenOption.DSYNC),
                () -> synced(file),
                () -> synced(place.resolve("d")));
        try (ExecutorService caller = Executors.newSingleThreadExecutor();
                MountedTree mounted = MountedTree.onDisk(place, syncs::add)) {
            Files.createFile(file);
            Files.createDirectory(place.resolve("d"));
            for (Callable<?> call : calls) {
                for (boolean isSynced : List.of(true, false)) {
                    Future<?> waiting = caller.submit(call);
                    Consumer<Boolean> done = Objects.requireNonNull(syncs.poll(20, TimeUnit.SECONDS), "no sync began");
                    Files.delete(Files.writeString(place.resolve("other"), "plain"));
                    assertThat(waiting).isNotDone();
                    assertThat(syncs).isEmpty();
                    mounted.onOwnerThread(() -> done.accept(isSynced));
                    if (isSynced) {
                        assertThat(waiting.get()).isNotNull();
                    } else {
                        assertThatThrownBy(waiting::get).hasMessageContaining("Input/output error");
                    }
                }
            }
        }
    }

    /** The HA manager and the API read the metrics from the mount. */
    @Test
    void aGeneratedFileMayExceedTheLimitOfStoredOnes() throws Exception {
        try (MountedTree mounted = MountedTree.local(place, "n", GROUP)) {
            String sample = "1234567890:".repeat(17);
            for (int vmid = 100; vmid < 7100; vmid++) {
                byte[] value = (sample + '\0').getBytes(StandardCharsets.US_ASCII);
                assertThat(mounted.files().service().setKey("rrd/pve-vm-9.0/" + vmid, value))
                        .isTrue();
            }
            assertThat(Files.size(place.resolve(".rrd"))).isGreaterThan(1 << 20);
            assertThat(Files.readAllLines(place.resolve(".rrd"))).hasSize(7000).allMatch(line -> line.endsWith(sample));
        }
    }

    @Test
    void aHangingDiskLocksADirectoryOnlyBriefly() throws Exception {
        try (MountedTree mounted = MountedTree.onDisk(place, _ -> {})) {
            long start = System.nanoTime();
            assertThatThrownBy(() -> synced(mounted.directory())).hasMessage("Device or resource busy");
            assertThat(TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start))
                    .isBetween(4L, 20L);
        }
    }

    private static Path synced(Path path) throws IOException {
        DurableFile.sync(path);
        return path;
    }
}
