package org.quorate.pmxcfs.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.clusterfs.journal.ChangeRecord;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Checksum;
import org.quorate.clusterfs.tree.EntryType;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.StoreException;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreePath;

/** Tests flushes while the tree goes on changing. One thread plays both roles, so every interleaving is repeatable. */
@SuppressWarnings("NullAway.Init") // The fields are set before each test.
class BackgroundFlushTest {
    private static final Stamp STAMP = new Stamp(1, 1795334209, 0);
    private static final WalBackedDatabase.Settings SETTINGS = new WalBackedDatabase.Settings(3, 8000, 1 << 20);

    private final Queue<Runnable> jobs = new ArrayDeque<>();
    private final ObservedDisk disk = new ObservedDisk();
    private final Random random = new Random(1);

    @TempDir
    private Path aside;

    private Path root;
    private Path file;
    private WalBackedDatabase database;
    private Tree tree;

    /** Counts the calls that wait for the device, and knows what they have made durable. */
    private static final class ObservedDisk extends DiskOperations {
        final Map<FileChannel, Path> paths = new HashMap<>();
        final Map<Path, Long> syncedBytes = new HashMap<>();
        final List<Path> unsyncedNames = new ArrayList<>();
        Runnable whileWaiting = () -> {};
        int waits;
        Runnable afterTakeover = () -> {};
        boolean isFull;

        private void waitForDevice() {
            waits++;
            whileWaiting.run();
        }

        @Override
        FileChannel open(Path path) throws IOException {
            FileChannel channel = super.open(path);
            paths.put(
                    channel, Path.of(path.toString().replace(".unfinished", "")).getFileName());
            return channel;
        }

        @Override
        void force(FileChannel channel) throws IOException {
            long size = channel.size();
            waitForDevice();
            syncedBytes.put(paths.get(channel), size);
        }

        @Override
        void write(FileChannel channel, byte[] bytes, long position) throws IOException {
            if (isFull) {
                throw new IOException("No space left on device");
            }
            super.write(channel, bytes, position);
        }

        @Override
        void rename(Path from, Path to) throws IOException {
            super.rename(from, to);
            unsyncedNames.add(to.getFileName());
        }

        @Override
        void forceNames(Path directory) {
            waitForDevice();
            unsyncedNames.clear();
        }

        @Override
        void commit(SqliteTreeDatabase target, Change change) throws StoreException {
            super.commit(target, change);
            if (change.rootType() == EntryType.DIRECTORY) {
                afterTakeover.run();
            }
            waitForDevice();
        }
    }

    @BeforeEach
    void open() throws Exception {
        root = TmpfsDirectories.directory(aside);
        file = Files.createDirectory(root.resolve("live")).resolve("config.db");
        database = WalBackedDatabase.open(file, disk, SETTINGS, LogSink.NONE);
        tree = database.loadTree(STAMP);
        apply(new Operation.MakeDirectory(TreePath.of("ha")));
        database.flushOn(jobs::add);
    }

    @AfterEach
    void close() throws Exception {
        disk.whileWaiting = () -> {};
        runJobs();
        database.close();
        TmpfsDirectories.remove(root);
    }

    private void runJobs() {
        while (!jobs.isEmpty()) {
            jobs.remove().run();
        }
    }

    private void apply(Operation operation) {
        assertThat(tree.apply(operation, STAMP).errno()).isNull();
    }

    private void replace(String path, String text) {
        TreePath temporary = TreePath.of(path + ".tmp.1");
        apply(new Operation.Create(temporary));
        apply(new Operation.Write(temporary, 0, text.getBytes(UTF_8), true));
        apply(new Operation.Rename(temporary, TreePath.of(path)));
    }

    private Path afterKill() throws IOException {
        return WalBackedDatabaseTest.copy(root.resolve("live"), Files.createTempDirectory(root, "crashed"))
                .resolve("config.db");
    }

    /** Returns a copy in which unsynced names may be missing, and unsynced bytes are cut off or partly zero. */
    private Path afterPowerLoss() throws IOException {
        Path copy = afterKill();
        for (Path segment : WalSegmentDirectory.beside(copy).list()) {
            long synced = disk.syncedBytes.getOrDefault(segment.getFileName(), 0L);
            DiskOperations plain = new DiskOperations();
            try (FileChannel channel = plain.open(segment)) {
                if (random.nextBoolean() && synced < channel.size()) {
                    plain.write(channel, new byte[50], random.nextLong(synced, channel.size()));
                } else {
                    channel.truncate(synced);
                }
            }
            if (disk.unsyncedNames.contains(segment.getFileName()) && random.nextBoolean()) {
                Files.delete(segment);
            }
        }
        return copy;
    }

    private static Checksum restart(Path copy, boolean continuesLog) throws DatabaseException {
        try (WalBackedDatabase restarted = WalBackedDatabase.open(copy, SETTINGS, LogSink.NONE)) {
            Checksum sum = restarted.loadTree(STAMP).checksum();
            assertThat(restarted.continuesLog()).isEqualTo(continuesLog);
            return sum;
        }
    }

    private void assertSurvivesCrash(List<Checksum> sinceSync) {
        try {
            assertThat(restart(afterKill(), true)).isEqualTo(tree.checksum());
            assertThat(restart(afterPowerLoss(), true)).isIn(sinceSync);
            assertThat(FileVersionReader.read(file).records().stream()
                            .map(each -> each.tree().version()))
                    .as("no record is read twice")
                    .isSorted();
        } catch (IOException | DatabaseException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void changesWaitForNoSyncAndSurviveACrashDuringAnyOne() throws Exception {
        RandomTreeChanges changes = new RandomTreeChanges(5);
        List<Checksum> sinceSync = new ArrayList<>(List.of(tree.checksum()));
        Runnable change = () -> {
            int waits = disk.waits;
            for (int i = 0; i < 3; i++) {
                changes.change(tree);
                sinceSync.add(tree.checksum());
            }
            assertThat(disk.waits).isEqualTo(waits);
        };
        disk.whileWaiting = () -> {
            change.run();
            assertSurvivesCrash(sinceSync);
        };
        for (int second = 0; second < 30; second++) {
            change.run();
            database.tick(second);
            change.run();
            int covered = sinceSync.size() - 1;
            assertThat(database.sync()).isTrue();
            sinceSync.subList(0, covered).clear();
            runJobs();
        }
        assertThat(WalSegmentDirectory.beside(file).list()).hasSizeGreaterThan(5);
        assertThat(FileVersionReader.read(file).records())
                .extracting(ChangeRecord::kind)
                .contains(ChangeRecord.Kind.LOGGED_EXCHANGE, ChangeRecord.Kind.LATE_FLUSH);
    }

    @Test
    void aCopyPutBackHoldsAlthoughTheLogGrewDuringTheFlush() throws Exception {
        assertThat(database.prepareForReader()).isCompleted();
        Path copy = Files.copy(file, root.resolve("copy"));
        Checksum copied = tree.checksum();
        database.tick(1);
        database.tick(2);
        replace("f", "unwanted");
        assertThat(jobs)
                .as("the flush that the first change has stopped waiting for")
                .hasSize(1);
        runJobs();

        assertThat(restart(Files.copy(copy, afterKill(), StandardCopyOption.REPLACE_EXISTING), false))
                .isEqualTo(copied);
    }

    @Test
    void aTakeoverAfterAConflictIsOnDiskAtOnce() throws Exception {
        Tree leader = RandomTreeChanges.copy(tree);
        assertThat(leader.apply(new Operation.Create(TreePath.of("won")), STAMP).isOk())
                .isTrue();
        database.makeNextTakeoverDurable();
        tree.commitUpdates(tree.index(), leader.index(), leader.entries(), 0);

        assertThat(jobs).isEmpty();
        assertSurvivesCrash(List.of(leader.checksum()));
    }

    private void discardAChangeWithoutANewSegment() throws Exception {
        Tree leader = RandomTreeChanges.copy(tree);
        replace("f", "discarded");
        assertThat(database.sync()).isTrue();
        disk.afterTakeover = () -> disk.isFull = true;
        database.makeNextTakeoverDurable();
        tree.commitUpdates(tree.index(), leader.index(), leader.entries(), 0);
        disk.afterTakeover = () -> {};
        disk.isFull = false;
        assertThat(tree.checksum()).isEqualTo(leader.checksum());
    }

    @Test
    void discardedChangesAreNotReplayedIfNoSegmentCanBegin() throws Exception {
        discardAChangeWithoutANewSegment();

        try (WalBackedDatabase restarted = WalBackedDatabase.open(afterPowerLoss(), SETTINGS, LogSink.NONE)) {
            assertThat(restarted.loadTree(STAMP).checksum()).isEqualTo(tree.checksum());
        }
    }

    @Test
    void aTakeoverFailsIfTheDiscardedChangesCannotLeaveTheNewestSegment() throws Exception {
        Tree leader = RandomTreeChanges.copy(tree);
        replace("f", "kept");
        Checksum before = tree.checksum();
        disk.isFull = true;
        database.makeNextTakeoverDurable();

        assertThat(tree.commitUpdates(tree.index(), leader.index(), leader.entries(), 0))
                .isFalse();
        assertSurvivesCrash(List.of(before));

        disk.isFull = false;
        assertThat(tree.tryStoreAgain()).isTrue();
        assertThat(tree.commitUpdates(tree.index(), leader.index(), leader.entries(), 0))
                .isTrue();
        assertThat(restart(afterPowerLoss(), true)).isEqualTo(leader.checksum());
    }

    @Test
    void aMissingSegmentIsBegunWithoutAChangeSoThatSyncsSucceedAgain() throws Exception {
        discardAChangeWithoutANewSegment();
        database.tick(1);
        runJobs();

        assertThat(database.sync()).isTrue();
        replace("g", "later");
        assertThat(restart(afterKill(), true)).isEqualTo(tree.checksum());
    }

    @Test
    void whatWasReplayedAfterAKillIsSyncedByTheNextSync() throws Exception {
        replace("f", "never synced");
        Path killed = afterKill();
        Path segment = WalSegmentDirectory.beside(killed).file(1);
        ObservedDisk next = new ObservedDisk();
        next.unsyncedNames.add(segment);
        try (WalBackedDatabase restarted = WalBackedDatabase.open(killed, next, SETTINGS, LogSink.NONE)) {
            Tree _ = restarted.loadTree(STAMP);
            restarted.syncIfDue();

            assertThat(next.syncedBytes).containsEntry(segment.getFileName(), Files.size(segment));
            assertThat(next.unsyncedNames).isEmpty();
        }
    }

    @Test
    void emptyFilesThatAPowerLossLeavesDoNoHarm() throws Exception {
        replace("f", "text");
        Path crashed = afterKill();
        for (String name :
                List.of("config.db-journal", "changes/0000000002.changes", "changes/0000000002.changes.unfinished")) {
            Files.createFile(crashed.resolveSibling(name));
        }

        assertThat(restart(crashed, true)).isEqualTo(tree.checksum());
    }

    @Test
    void heartbeatsWaitForTheNextOtherChangeOrForFiveMinutes() throws Exception {
        replace("ha/manager_status", "{\"timestamp\":0}");
        database.flush();
        database.tick(0);
        database.syncIfDue();
        int waits = disk.waits;
        for (int second = 99; second < 300; second += 50) {
            replace("ha/manager_status", "{\"timestamp\":" + second + "}");
            database.tick(second);
            database.syncIfDue();
        }
        assertThat(jobs).isEmpty();
        assertThat(disk.waits).isEqualTo(waits);

        database.tick(300);
        database.syncIfDue();
        assertSurvivesCrash(List.of(tree.checksum()));

        replace("ha/manager_status", "{\"timestamp\":301}");
        replace("ha/resources.cfg", "vm: 100");
        database.syncIfDue();
        assertThat(jobs).hasSize(1);
        assertSurvivesCrash(List.of(tree.checksum()));
    }
}
