package org.quorate.pmxcfs.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreePath;

/**
 * Measures write amplification. It counts the bytes that this thread passes to write calls (wchar in
 * {@code /proc/thread-self/io}) for the write-ahead log, the database and SQLite's own logs, from opening the database
 * to closing it.
 */
class WriteCostTest {
    private static final Stamp STAMP = new Stamp(1, 1795334209, 0);
    private static final Path COUNTERS = Path.of("/proc/thread-self/io");

    private final Random random = new Random(1);

    @TempDir
    private Path aside;

    @SuppressWarnings("NullAway.Init") // It is set before each test.
    private Path directory;

    @BeforeEach
    void makeDirectory() throws IOException {
        directory = TmpfsDirectories.directory(aside);
    }

    @AfterEach
    void removeDirectory() throws IOException {
        TmpfsDirectories.remove(directory);
    }

    private static long written() throws IOException {
        return Files.readAllLines(COUNTERS).stream()
                .filter(line -> line.startsWith("wchar: "))
                .mapToLong(line -> Long.parseLong(line.substring("wchar: ".length())))
                .findFirst()
                .orElseThrow();
    }

    private static void done(Tree tree, Operation operation) {
        assertThat(tree.apply(operation, STAMP).errno())
                .as(operation.toString())
                .isNull();
    }

    private byte[] bytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }

    /** Grows a file by small writes, as copying it into the mount does. */
    private void grow(Tree tree, int size, int piece) {
        TreePath path = TreePath.of("grown");
        done(tree, new Operation.Create(path));
        for (int at = 0; at < size; at += piece) {
            done(tree, new Operation.Write(path, at, bytes(piece), false));
        }
    }

    /** Replaces files repeatedly by writing another file and renaming it, as is done with configurations. */
    private void replace(Tree tree, int times, int size) {
        TreePath beside = TreePath.of("storage.cfg.tmp");
        for (int i = 0; i < times; i++) {
            TreePath path = TreePath.of("storage.cfg" + i % 10);
            done(tree, new Operation.Create(beside));
            done(tree, new Operation.Write(beside, 0, bytes(size), false));
            done(tree, new Operation.Rename(beside, path));
        }
    }

    private long costOfJournal(String name, Consumer<Tree> changes) throws Exception {
        Path file = Files.createDirectory(directory.resolve(name)).resolve("config.db");
        WalBackedDatabase database = WalBackedDatabase.open(file, WalBackedDatabase.Settings.DEFAULT, LogSink.NONE);
        Tree tree = database.loadTree(STAMP);
        long before = written();
        changes.accept(tree);
        database.close();
        return written() - before;
    }

    /** Measures the baseline, which is pmxcfs's approach: one row and one transaction for each change. */
    private long costOfRows(String name, Consumer<Tree> changes) throws Exception {
        Path file = Files.createDirectory(directory.resolve(name)).resolve("config.db");
        SqliteTreeDatabase database = SqliteTreeDatabase.open(file);
        Tree tree = database.loadTree(LogSink.NONE, STAMP);
        long before = written();
        changes.accept(tree);
        database.close();
        return written() - before;
    }

    private void compare(String what, long logical, double most, Consumer<Tree> changes) throws Exception {
        double journal = (double) costOfJournal(what + "-journal", changes) / logical;
        double rows = (double) costOfRows(what + "-rows", changes) / logical;
        assertThat(journal)
                .as("%s, where a transaction each costs %.1f", what, rows)
                .isLessThanOrEqualTo(most);
        assertThat(rows).as("%s, a transaction each", what).isGreaterThan(most + 1);
    }

    @Test
    void halfAMegabyteInSmallWritesCostsAtMostThreeTimesAsMuch() throws Exception {
        assumeTrue(Files.isReadable(COUNTERS), "the kernel does not count what a thread writes");
        compare("512-byte writes to 500 KB", 512 * 1000, 3, tree -> grow(tree, 512 * 1000, 512));
    }

    /**
     * This is the worst case: a small file is replaced every other minute, with one flush for its first change and one
     * for the others.
     */
    @Test
    void aChangeThatIsAloneCostsAFewPages() throws Exception {
        assumeTrue(Files.isReadable(COUNTERS), "the kernel does not count what a thread writes");
        int times = 20;
        Path file = directory.resolve("config.db");
        try (WalBackedDatabase database =
                WalBackedDatabase.open(file, WalBackedDatabase.Settings.DEFAULT, LogSink.NONE)) {
            Tree tree = database.loadTree(STAMP);
            replace(tree, times, 100);
            database.flush();
            long before = written();
            for (int second = 0; second < 120 * times; second++) {
                if (second % 120 == 0) {
                    replace(tree, 1, 100);
                }
                database.tick(second);
            }
            assertThat((written() - before) / times)
                    .as("bytes for each replaced file of 100 bytes and its flush")
                    .isBetween(4_000L, 40_000L);
        }
    }

    @Test
    void otherPatterns() throws Exception {
        assumeTrue(Files.isReadable(COUNTERS), "the kernel does not count what a thread writes");
        compare("replaced 100 bytes", 200 * 100, 10, tree -> replace(tree, 200, 100));
        compare("replaced 4 KiB", 200 * 4096, 3, tree -> replace(tree, 200, 4096));
        compare("replaced 100 KiB", 20 * 102_400, 2, tree -> replace(tree, 20, 102_400));
    }
}
