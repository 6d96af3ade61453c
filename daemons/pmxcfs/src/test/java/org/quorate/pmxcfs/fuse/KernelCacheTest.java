package org.quorate.pmxcfs.fuse;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.TreePath;

/** Tests the kernel's cache under changes that the kernel does not see, namely those of other nodes. */
class KernelCacheTest {
    private static final int STEPS = 500;
    private static final int READERS = 3;

    @TempDir
    private Path directory;

    private final List<MountedTree> mounts = new ArrayList<>();

    @BeforeEach
    void mount() throws Exception {
        assumeTrue(FuseMount.obstacle().isEmpty(), FuseMount.obstacle());
        assumeTrue(System.getProperty("user.name").equals("root"), "mounting for all users needs root");
        mounts.add(MountedTree.grouped(directory.resolve("mnt"), "n", 33));
    }

    @AfterEach
    void unmount() {
        mounts.forEach(MountedTree::close);
    }

    private Path path(String name) {
        return mounts.getFirst().directory().resolve(name);
    }

    private void elsewhere(Operation operation) {
        mounts.getFirst().change(operation);
    }

    private void put(String name, String content) {
        elsewhere(new Operation.Create(TreePath.of("next")));
        elsewhere(new Operation.Write(TreePath.of("next"), 0, content.getBytes(UTF_8), false));
        elsewhere(new Operation.Rename(TreePath.of("next"), TreePath.of(name)));
    }

    private static String read(FileChannel file) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(8192);
        return new String(buffer.array(), 0, Math.max(0, file.read(buffer, 0)), UTF_8);
    }

    /** Detects caching by mapping the file as shared, which works only if it is read through the page cache. */
    private boolean isCached(String name) throws Exception {
        int fd = SystemCalls.open(path(name).toString(), "RDONLY");
        try {
            SystemCalls.map(fd, false);
            return true;
        } catch (SystemCalls.Failed refused) {
            assertThat(refused.error()).isEqualTo("ENODEV");
            return false;
        } finally {
            SystemCalls.close(fd);
        }
    }

    @Test
    void smallFilesAreCachedAndLargeOrGeneratedOnesAreNot() throws Exception {
        put("small", "x".repeat(4096));
        put("large", "x".repeat(4097));
        assertThat(isCached("small")).isTrue();
        assertThat(isCached("large")).isFalse();
        assertThat(isCached(".version")).isFalse();
    }

    @Test
    void contentSizeAndGeneratedFilesShowAChangeAtOnce() throws Exception {
        put("user.cfg", "one");
        try (FileChannel held = FileChannel.open(path("user.cfg"))) {
            for (String next : List.of("two", "longer", "1", "")) {
                assertThat(read(held)).isEqualTo(Files.readString(path("user.cfg")));
                String version = Files.readString(path(".version"));
                put("user.cfg", next);
                assertThat(read(held)).isEqualTo(next);
                assertThat(Files.size(path("user.cfg"))).isEqualTo(next.length());
                assertThat(Files.readString(path(".version"))).isNotEqualTo(version);
            }
        }
    }

    private void resize(String name, int size) {
        elsewhere(new Operation.Write(TreePath.of(name), 0, new byte[size], false));
    }

    @Test
    void aChangedFileHasItsAttributesCachedBeforeItsContent() throws Exception {
        put("a", "x");
        assertThat(path("a")).hasSize(1);
        long start = System.nanoTime();
        resize("a", 2);
        try (FileChannel held = FileChannel.open(path("a"))) {
            for (int i = 0; i < 3; i++) {
                assertThat(held.size()).isEqualTo(2);
            }
            CompletableFuture<Boolean> answered =
                    new CompletableFuture<Boolean>().completeOnTimeout(false, 30, TimeUnit.SECONDS);
            mounts.getFirst().onOwnerThread(answered::join);
            assertThat(held.size()).isEqualTo(2);
            assertThat(answered.complete(true))
                    .as("answered without the tree's lock")
                    .isTrue();

            assertThat(isCached("a") && System.nanoTime() - start < 1_000_000_000)
                    .as("content cached within a second")
                    .isFalse();
            resize("a", 3);
            assertThat(held.size()).isEqualTo(3);
        }
    }

    /** The writer repeats its stat, so that each change meets cached attributes. */
    @Test
    void theSizeOfAFileThatGrowsAllTheTimeNeverGoesBack() throws Exception {
        put("a", "");
        AtomicInteger seen = new AtomicInteger();
        Step look = done -> {
            int known = Math.max(done, seen.get());
            int size = (int) Files.size(path("a"));
            assertThat(size).isGreaterThanOrEqualTo(known);
            seen.accumulateAndGet(size, Math::max);
        };
        whileOthersLook(
                step -> {
                    resize("a", step + 1);
                    for (int i = 0; i < 4; i++) {
                        look.take(step + 1);
                    }
                },
                look);
    }

    @Test
    void aNameThatTheKernelStillHasIsGoneFreeOrAnotherThing() throws Exception {
        put("a", "one");
        assertThat(path("a")).hasContent("one");
        elsewhere(new Operation.Delete(TreePath.of("a")));
        assertThatThrownBy(() -> SystemCalls.lstat(path("a").toString())).hasMessageContaining("ENOENT");

        put("a", "two");
        assertThat(path("a")).hasContent("two");
        elsewhere(new Operation.Delete(TreePath.of("a")));
        Files.writeString(path("a"), "made here");
        assertThat(path("a")).hasContent("made here");

        elsewhere(new Operation.Delete(TreePath.of("a")));
        elsewhere(new Operation.MakeDirectory(TreePath.of("a")));
        put("a/b", "below");
        assertThat(path("a")).isDirectory();
        assertThat(path("a/b")).hasContent("below");
    }

    @Test
    void anOpenFileOfARemovedDirectoryDoesNotHideTheChangesOfItsSuccessor() throws Exception {
        Files.createDirectory(path("d"));
        put("d/f", "old");
        try (FileChannel held = FileChannel.open(path("d/f"))) {
            elsewhere(new Operation.Delete(TreePath.of("d/f")));
            Files.delete(path("d"));
            Files.createDirectory(path("d"));
            put("d/f", "x");
            assertThat(path("d/f")).hasSize(1);
            assertThatThrownBy(held::size).hasMessageContaining("Stale file handle");
            resize("d/f", 2);
            assertThat(path("d/f")).hasSize(2);
        }
    }

    @Test
    void lostQuorumShowsInTheModesAtOnce() throws Exception {
        String local = path("local").toString();
        var before = SystemCalls.lstat(local);
        mounts.getFirst().quorate(false);
        assertThat(SystemCalls.lstat(local)).isNotEqualTo(before);
        mounts.getFirst().quorate(true);
        assertThat(SystemCalls.lstat(local)).isEqualTo(before);
    }

    @Test
    void whoReadsAFileThatIsReplacedHereKeepsTheOldOne() throws Exception {
        put("a", "old");
        try (FileChannel held = FileChannel.open(path("a"))) {
            Files.move(Files.writeString(path("b"), "newer"), path("a"), StandardCopyOption.ATOMIC_MOVE);
            assertThat(read(held)).isEqualTo("old");
            assertThat(held.size()).isEqualTo(3);
            assertThat(path("a")).hasContent("newer");
            assertThat(mounts.getFirst().paths()).noneMatch(name -> name.contains("hidden"));
        }
    }

    private interface Step {
        void take(int step) throws IOException;
    }

    /** Performs the writer's steps while readers run concurrently and receive the number of completed steps. */
    private static void whileOthersLook(Step writer, Step reader) throws Exception {
        AtomicInteger done = new AtomicInteger();
        Callable<Integer> looking = () -> {
            int looks = 0;
            for (int step = 0; step < STEPS; step = done.get()) {
                reader.take(step);
                looks++;
            }
            return looks;
        };
        try (ExecutorService pool = Executors.newFixedThreadPool(READERS)) {
            List<Future<Integer>> readers = new ArrayList<>();
            try {
                for (int i = 0; i < READERS; i++) {
                    readers.add(pool.submit(looking));
                }
                for (int step = 0; step < STEPS; step++) {
                    writer.take(step);
                    done.set(step + 1);
                }
            } finally {
                done.set(STEPS);
            }
            for (Future<Integer> each : readers) {
                assertThat(each.get()).isPositive();
            }
        }
    }

    /** Each step changes a separate file, which has not changed recently and is therefore cached. */
    @Test
    void nobodyReadsTheOldAfterTheNew() throws Exception {
        List<FileChannel> held = new ArrayList<>();
        try {
            for (int step = 0; step < STEPS; step++) {
                put("f" + step, "old");
                held.add(FileChannel.open(path("f" + step)));
            }
            AtomicInteger seen = new AtomicInteger();
            whileOthersLook(
                    step -> elsewhere(new Operation.Write(TreePath.of("f" + step), 0, "new".getBytes(UTF_8), false)),
                    done -> {
                        for (int step = Math.max(0, done - 1); step < Math.min(STEPS, done + 3); step++) {
                            boolean isKnown = step < Math.max(done, seen.get());
                            String content = read(held.get(step));
                            assertThat(content).isIn(isKnown ? List.of("new") : List.of("old", "new"));
                            seen.accumulateAndGet(content.equals("new") ? step + 1 : 0, Math::max);
                        }
                    });
        } finally {
            for (FileChannel each : held) {
                each.close();
            }
        }
    }

    /** The change arrives when the file is open but has not been read yet. */
    @Test
    void aChangeWaitsForWhoHasJustOpenedTheFile() throws Exception {
        String old = "x".repeat(100);
        int inTime = 0;
        // The guarantee holds for 20 ms. A busy machine misses that often, and those tries prove nothing.
        for (int i = 0; inTime < 20; i++) {
            assertThat(i).as("tries").isLessThan(5000);
            String name = "f" + i;
            put(name, old);
            long start = System.nanoTime();
            CompletableFuture<Void> change;
            try (FileChannel file = FileChannel.open(path(name))) {
                change = CompletableFuture.runAsync(() -> put(name, "short"));
                LockSupport.parkNanos(2_000_000);
                String content = read(file);
                if (System.nanoTime() - start < 20_000_000) {
                    assertThat(content).isEqualTo(old);
                    inTime++;
                }
            }
            change.join();
            assertThat(path(name)).hasContent("short");
        }
    }

    @Test
    void aFileThatIsReplacedHereAllTheTimeIsAlwaysThereAndWhole() throws Exception {
        put("a", "0;");
        whileOthersLook(
                step -> Files.move(
                        Files.writeString(path("b"), (step + 1 + ";").repeat(1 + step % 5)),
                        path("a"),
                        StandardCopyOption.ATOMIC_MOVE),
                done -> {
                    String content = readUnlessStalled(path("a"));
                    int step = Integer.parseInt(content.substring(0, content.indexOf(';')));
                    assertThat(step).isGreaterThanOrEqualTo(done);
                    assertThat(content).isEqualTo((step + ";").repeat(step == 0 ? 1 : 1 + (step - 1) % 5));
                });
    }

    /** Repeats a read that has failed as the manual allows: with ESTALE, after it stalled for a second. */
    private static String readUnlessStalled(Path file) throws IOException {
        while (true) {
            long start = System.nanoTime();
            try {
                return Files.readString(file);
            } catch (FileSystemException e) {
                if (!"Stale file handle".equals(e.getReason())
                        || System.nanoTime() - start < EstaleRetryTracker.CALL_NANOS) {
                    throw e;
                }
            }
        }
    }
}
