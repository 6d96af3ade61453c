package org.quorate.pmxcfs.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.clusterfs.journal.Segment;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Checksum;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.StoreException;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreePath;

/** Tests which changes the write-ahead log preserves under which failures. */
class WalBackedDatabaseTest {
    private static final Stamp STAMP = new Stamp(1, 1795334209, 0);
    private static final WalBackedDatabase.Settings SETTINGS = WalBackedDatabase.Settings.DEFAULT;
    /** Settings so small that a few changes trigger everything that can happen to segments. */
    private static final WalBackedDatabase.Settings SMALL = new WalBackedDatabase.Settings(60, 3000, 8000);

    private final List<String> lines = new ArrayList<>();
    private final LogSink log =
            (domain, level, text) -> lines.add("[" + domain.word() + "] " + level.word() + ": " + text);

    @TempDir
    private Path directory;

    @TempDir
    private Path aside;

    private Path file() {
        return directory.resolve("config.db");
    }

    private Path segment(int number) {
        return directory.resolve("changes/%010d.changes".formatted(number));
    }

    private static Operation create(String path) {
        return new Operation.Create(TreePath.of(path));
    }

    private static Operation write(String path, String text) {
        return new Operation.Write(TreePath.of(path), 0, text.getBytes(UTF_8), true);
    }

    private static void done(Tree tree, Operation... operations) {
        for (Operation each : operations) {
            assertThat(tree.apply(each, STAMP).errno()).as(each.toString()).isNull();
        }
    }

    private WalBackedDatabase open(DiskOperations disk) throws DatabaseException {
        return WalBackedDatabase.open(file(), disk, SETTINGS, log);
    }

    private WalBackedDatabase open() throws DatabaseException {
        return open(new DiskOperations());
    }

    /** Copies the files to another directory, as a killed process would leave them. */
    static Path copy(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path each : all.toList()) {
                Path copied = to.resolve(from.relativize(each).toString());
                if (Files.isDirectory(each)) {
                    Files.createDirectories(copied);
                } else {
                    Files.copy(each, copied);
                }
            }
        }
        return to;
    }

    private static Checksum sum(Path directory) throws DatabaseException {
        try (WalBackedDatabase database = WalBackedDatabase.open(directory.resolve("config.db"), SMALL, LogSink.NONE)) {
            return database.loadTree(STAMP).checksum();
        }
    }

    /**
     * Inspects the files at every point at which a process may be killed: around each call, and in the middle of a
     * write.
     */
    private static final class WatchedDisk extends DiskOperations {
        private final Path directory;
        private final Path elsewhere;
        private final List<Checksum> seen = new ArrayList<>();
        private int moments;
        private boolean watching;

        WatchedDisk(Path directory, Path elsewhere) {
            this.directory = directory;
            this.elsewhere = elsewhere;
        }

        private void look() throws IOException {
            if (!watching) {
                return;
            }
            moments++;
            Path copied = copy(directory, elsewhere.resolve("moment"));
            try {
                seen.add(sum(copied));
            } catch (DatabaseException e) {
                throw new AssertionError("moment " + moments, e);
            }
            TmpfsDirectories.remove(copied);
        }

        @Override
        FileChannel open(Path file) throws IOException {
            FileChannel opened = super.open(file);
            look();
            return opened;
        }

        @Override
        void write(FileChannel file, byte[] bytes, long position) throws IOException {
            for (int part : new int[] {1, 11, 30, bytes.length / 2, bytes.length - 1}) {
                super.write(file, Arrays.copyOf(bytes, Math.min(part, bytes.length)), position);
                if (part == 11 || part == bytes.length - 1) {
                    look();
                }
            }
            super.write(file, bytes, position);
            look();
        }

        @Override
        void truncate(FileChannel file, long length) throws IOException {
            super.truncate(file, length);
            look();
        }

        @Override
        void delete(Path file) throws IOException {
            super.delete(file);
            look();
        }

        @Override
        void commit(SqliteTreeDatabase database, Change change) throws StoreException {
            super.commit(database, change);
            try {
                look();
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        }
    }

    @Test
    void anEndAtAnyInstantLosesNothingThatWasAcknowledged() throws Exception {
        Path elsewhere = TmpfsDirectories.directory(aside);
        WatchedDisk disk = new WatchedDisk(directory, elsewhere);
        RandomTreeChanges changes = new RandomTreeChanges(3);
        try (WalBackedDatabase database = WalBackedDatabase.open(file(), disk, SMALL, log)) {
            Tree tree = database.loadTree(STAMP);
            for (int i = 0; i < 70; i++) {
                Checksum before = tree.checksum();
                disk.seen.clear();
                disk.watching = true;
                changes.change(tree);
                disk.look();
                disk.watching = false;
                assertThat(disk.seen).as("during change %s", i).isSubsetOf(before, tree.checksum());
                assertThat(disk.seen.getLast()).as("after change %s", i).isEqualTo(tree.checksum());
                database.tick(i);
            }
        }
        TmpfsDirectories.remove(elsewhere);
        assertThat(disk.moments).isGreaterThan(150);
        assertThat(WalSegmentDirectory.beside(file())
                        .list()
                        .getLast()
                        .getFileName()
                        .toString())
                .as("segments have come and gone")
                .isGreaterThan("0000000008.changes");
        assertThat(lines).isEmpty();
    }

    /** Fails on request as a disk does, possibly after a partial write. */
    private static final class FaultyDisk extends DiskOperations {
        private boolean fails;
        private boolean cannotCut;
        private boolean databaseFails;
        private int forced;

        private void mayFail() throws IOException {
            if (fails) {
                throw new IOException("No space left on device");
            }
        }

        @Override
        void write(FileChannel file, byte[] bytes, long position) throws IOException {
            if (fails) {
                super.write(file, Arrays.copyOf(bytes, bytes.length / 2), position);
            }
            mayFail();
            super.write(file, bytes, position);
        }

        @Override
        void truncate(FileChannel file, long length) throws IOException {
            if (cannotCut) {
                throw new IOException("Input/output error");
            }
            super.truncate(file, length);
        }

        @Override
        void force(FileChannel file) throws IOException {
            mayFail();
            forced++;
            super.force(file);
        }

        @Override
        void commit(SqliteTreeDatabase database, Change change) throws StoreException {
            if (databaseFails) {
                throw new StoreException("commit transaction failed: disk I/O error");
            }
            super.commit(database, change);
        }
    }

    /** After a clean or unclean exit, the file has the schema, rows and settings that pmxcfs expects. */
    @Test
    void leavesWhatTheOriginalWouldHave() throws Exception {
        Stamp recorded = new Stamp(0, 1795334209, 0);
        Path killed;
        try (WalBackedDatabase database = open()) {
            Tree tree = database.loadTree(recorded);
            for (JsonNode step : RecordedDatabases.json("behaviour/db.json")) {
                SqliteTreeDatabaseTest.apply(tree, step);
            }
            killed = copy(directory, Files.createTempDirectory(aside, "killed"));
        }
        Path original = aside.resolve("original.db");
        Files.write(original, RecordedDatabases.bytes("db/local-clean.db"));
        List<String> expected = SqliteTreeDatabaseTest.dump(original);
        assertThat(SqliteTreeDatabaseTest.dump(file())).isEqualTo(expected);
        Checksum _ = sum(killed);
        assertThat(SqliteTreeDatabaseTest.dump(killed.resolve("config.db"))).isEqualTo(expected);
        assertThat(lines).isEmpty();
        try (Stream<Path> left = Files.list(directory)) {
            assertThat(left.map(each -> each.getFileName().toString()))
                    .containsExactlyInAnyOrder("config.db", "changes");
        }
    }

    @Test
    void readsTheLogThatAKilledOriginalLeft() throws Exception {
        Files.write(file(), RecordedDatabases.bytes("db/unclean-config.db"));
        Files.write(directory.resolve("config.db-wal"), RecordedDatabases.bytes("db/unclean-config.db-wal"));
        try (WalBackedDatabase database = open()) {
            assertThat(database.loadTree(STAMP).checksum())
                    .isEqualTo(RecordedDatabases.checksum("db/local-clean.json"));
        }
        assertThat(directory.resolve("config.db-wal")).doesNotExist();
        assertThat(lines).isEmpty();
    }

    /** The files are from before flushes ran in the background, and have a takeover and a flush marker. */
    @Test
    void replaysTheLogOfAnEarlierRelease() throws Exception {
        Path _ = copy(
                Path.of(Objects.requireNonNull(getClass().getResource("killed-at-701748df"))
                        .toURI()),
                directory);
        try (WalBackedDatabase database = open()) {
            assertThat(Objects.requireNonNull(database.loadTree(STAMP).find(TreePath.of("f")))
                            .content())
                    .asString(UTF_8)
                    .isEqualTo("only in the log");
        }
        assertThat(FileVersionReader.read(file()).versions(TreePath.of("f"), Optional.empty()))
                .extracting(each -> each.kind().word())
                .containsExactly("created", "written", "received", "written");
    }

    /** A partly written record is ignored, whether or not it could be truncated. */
    @Test
    void whatADiskDoesNotTakeIsRefusedAndNothingElseSuffers() throws Exception {
        for (boolean cannotCut : new boolean[] {false, true}) {
            lines.clear();
            FaultyDisk disk = new FaultyDisk();
            Checksum sum;
            try (WalBackedDatabase database = open(disk)) {
                Tree tree = database.loadTree(STAMP);
                done(tree, create("f" + cannotCut), write("f" + cannotCut, "kept"));
                sum = tree.checksum();
                disk.fails = true;
                disk.cannotCut = cannotCut;
                assertThat(tree.apply(write("f" + cannotCut, "refused"), STAMP).errno())
                        .isEqualTo(Errno.EIO);
                assertThat(lines)
                        .containsExactly("[database] crit: cannot write " + segment(1)
                                + ": No space left on device (free up space on that disk)");
                assertThat(tree.tryStoreAgain()).isFalse();
                assertThat(tree.checksum()).isEqualTo(sum);
                assertThat(sum(copy(directory, Files.createTempDirectory(aside, "killed"))))
                        .isEqualTo(sum);
                disk.cannotCut = false;
                assertThat(tree.tryStoreAgain()).isFalse();
                disk.fails = false;
                assertThat(tree.tryStoreAgain()).isTrue();
                done(tree, write("f" + cannotCut, "taken"));
                sum = tree.checksum();
                assertThat(sum(copy(directory, Files.createTempDirectory(aside, "killed"))))
                        .isEqualTo(sum);
                assertThat(directory.resolve("changes/probe")).doesNotExist();
            }
            assertThat(sum(copy(directory, Files.createTempDirectory(aside, "ended"))))
                    .isEqualTo(sum);
        }
    }

    @Test
    void aDataBaseThatCannotBeWrittenHoldsNobodyUp() throws Exception {
        FaultyDisk disk = new FaultyDisk();
        try (WalBackedDatabase database = open(disk)) {
            Tree tree = database.loadTree(STAMP);
            disk.databaseFails = true;
            done(tree, create("f"));
            for (int second = 0; second < 100; second++) {
                database.tick(second);
            }
            done(tree, write("f", "text"));
            assertThat(lines)
                    .containsExactly("[database] crit: " + file() + ": commit transaction failed: disk I/O error"
                            + " (no data is lost: the changes are in " + directory.resolve("changes")
                            + "; retrying every 5 s)");
            assertThat(stored()).isNull();
            assertThat(sum(copy(directory, Files.createTempDirectory(aside, "killed"))))
                    .isEqualTo(tree.checksum());
            disk.databaseFails = false;
            database.tick(105);
            assertThat(lines.getLast()).isEqualTo("[database] notice: " + file() + " is up to date again");
            assertThat(Objects.requireNonNull(stored()).content()).isEqualTo("text".getBytes(UTF_8));
        }
    }

    /** Returns entry f from the database alone, as another program sees it. */
    private @Nullable Entry stored() throws Exception {
        Path copied = Files.createTempDirectory(aside, "alone").resolve("config.db");
        Files.copy(file(), copied);
        try (SqliteTreeDatabase alone = SqliteTreeDatabase.open(copied)) {
            return alone.loadTree(LogSink.NONE, STAMP).find(TreePath.of("f"));
        }
    }

    private int storedSize() throws Exception {
        return Objects.requireNonNull(stored()).size();
    }

    @Test
    void theDataBaseIsBroughtUpToDateNowAndThen() throws Exception {
        try (WalBackedDatabase database = open()) {
            Tree tree = database.loadTree(STAMP);
            done(tree, create("f"));
            assertThat(storedSize()).as("the first change after a start").isZero();
            done(tree, write("f", "1"));
            database.tick(1000);
            database.tick(1004);
            assertThat(storedSize()).isZero();
            database.tick(1005);
            assertThat(storedSize()).as("some quiet seconds").isEqualTo(1);
            for (int second = 1010; second < 1070; second++) {
                done(tree, write("f", "now " + second));
                database.tick(second);
                assertThat(storedSize()).as("changes all the time").isEqualTo(1);
            }
            done(tree, write("f", "a minute later"));
            database.tick(1070);
            assertThat(storedSize()).as("changes all the time").isEqualTo(14);
            done(tree, write("f", "more"));
            assertThat(storedSize()).isEqualTo(14);
            database.prepareForReader();
            assertThat(storedSize()).as("somebody opens it").isEqualTo(4);
            done(tree, write("f", "while he reads"));
            database.tick(1100);
            assertThat(storedSize()).as("he is not disturbed").isEqualTo(4);
            database.tick(1101);
            database.tick(1102);
            assertThat(storedSize()).isEqualTo(14);
        }
        try (WalBackedDatabase database = WalBackedDatabase.open(file(), SETTINGS.withFlushAfter(0), log)) {
            Tree tree = database.loadTree(STAMP);
            done(tree, write("f", "at once"));
            try (SqliteTreeDatabase foreign = SqliteTreeDatabase.open(file())) {
                assertThat(Objects.requireNonNull(
                                        foreign.loadTree(LogSink.NONE, STAMP).find(TreePath.of("f")))
                                .size())
                        .isEqualTo(7);
            }
        }
        assertThat(lines).isEmpty();
    }

    @Test
    void onlyItsOwnerMayReadIt() throws Exception {
        try (WalBackedDatabase database = open()) {
            done(database.loadTree(STAMP), create("f"));
        }
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(segment(1))))
                .isEqualTo("rw-------");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve("changes"))))
                .isEqualTo("rwx------");
    }

    /**
     * The process is killed with changes only in the log, and pmxcfs then continues with the database that it finds.
     */
    @Test
    void whatAnotherProgramDidInBetweenStays() throws Exception {
        Path killed;
        try (WalBackedDatabase database = open()) {
            Tree tree = database.loadTree(STAMP);
            done(tree, create("f"), write("f", "flushed"));
            database.flush();
            done(tree, write("f", "journal"));
            killed = copy(directory, Files.createTempDirectory(aside, "killed")).resolve("config.db");
        }
        Checksum sum;
        try (SqliteTreeDatabase original = SqliteTreeDatabase.open(killed)) {
            Tree tree = original.loadTree(log, STAMP);
            assertThat(tree.apply(create("g"), new Stamp(0, 5, 0)).isOk()).isTrue();
            sum = tree.checksum();
        }
        try (WalBackedDatabase database = WalBackedDatabase.open(killed, SETTINGS, log)) {
            assertThat(database.loadTree(STAMP).checksum()).isEqualTo(sum);
        }
        assertThat(lines)
                .containsExactly(
                        "[database] notice: the write-ahead log " + killed.resolveSibling("changes/0000000001.changes")
                                + " was not replayed: it covers versions 1 (node 1, time 1795334209) to 4 (node 1, time"
                                + " 1795334209), but the database is at the unrelated version 4 (node 0, time 5) (another"
                                + " program wrote the database; the log is kept for its file versions)");
        assertThat(killed.resolveSibling("changes/0000000001.changes")).exists();
        lines.clear();
        assertThat(sum(Objects.requireNonNull(killed.getParent()))).isEqualTo(sum);
    }

    /** An operator who replaces the database with an older copy wants that copy, without the later changes. */
    @Test
    void aDataBaseFromBeforeIsNotBroughtUpToDate() throws Exception {
        Path before = aside.resolve("before.db");
        for (long lag : new long[] {60, 0}) {
            WalBackedDatabase.Settings settings = SETTINGS.withFlushAfter(lag);
            try (WalBackedDatabase database = WalBackedDatabase.open(file(), settings, log)) {
                done(database.loadTree(STAMP), create("kept" + lag));
            }
            Files.copy(file(), before, StandardCopyOption.REPLACE_EXISTING);
            try (WalBackedDatabase database = WalBackedDatabase.open(file(), settings, log)) {
                done(database.loadTree(STAMP), create("later" + lag));
            }
            assertThat(lines).isEmpty();
            Files.copy(before, file(), StandardCopyOption.REPLACE_EXISTING);
            try (WalBackedDatabase database = WalBackedDatabase.open(file(), settings, log)) {
                Tree tree = database.loadTree(STAMP);
                assertThat(tree.find(TreePath.of("kept" + lag))).isNotNull();
                assertThat(tree.find(TreePath.of("later" + lag))).isNull();
            }
            assertThat(lines).singleElement().asString().contains("was not replayed");
            lines.clear();
        }
    }

    /** The same holds after a kill, when the copy is exactly the database as it was before the unwanted changes. */
    @Test
    void aCopyPutBackAfterAKillHolds() throws Exception {
        for (long lag : new long[] {60, 0}) {
            for (boolean whileRunning : new boolean[] {false, true}) {
                String names = lag + "-" + whileRunning;
                Path before = aside.resolve("before.db");
                WalBackedDatabase.Settings settings = SETTINGS.withFlushAfter(lag);
                try (WalBackedDatabase database = WalBackedDatabase.open(file(), settings, log)) {
                    done(database.loadTree(STAMP), create("kept" + names), create("too" + names));
                }
                Files.copy(file(), before, StandardCopyOption.REPLACE_EXISTING);
                Path killed = Files.createTempDirectory(aside, "killed");
                try (WalBackedDatabase database = WalBackedDatabase.open(file(), settings, log)) {
                    Tree tree = database.loadTree(STAMP);
                    if (whileRunning) {
                        done(tree, write("kept" + names, "text"));
                        database.prepareForReader();
                        SqliteTreeDatabaseTest.copyAsSqliteDoes(file(), before);
                        database.tick(1);
                        database.tick(2);
                    }
                    done(tree, write("kept" + names, "wrong"), create("later" + names));
                    Path _ = copy(directory, killed);
                }
                assertThat(lines).isEmpty();
                Files.copy(before, killed.resolve("config.db"), StandardCopyOption.REPLACE_EXISTING);
                Files.deleteIfExists(killed.resolve("config.db-wal"));
                Files.deleteIfExists(killed.resolve("config.db-shm"));
                try (WalBackedDatabase database = WalBackedDatabase.open(killed.resolve("config.db"), settings, log)) {
                    Tree tree = database.loadTree(STAMP);
                    assertThat(Objects.requireNonNull(tree.find(TreePath.of("kept" + names)))
                                    .size())
                            .as(names)
                            .isEqualTo(whileRunning ? 4 : 0);
                    assertThat(tree.find(TreePath.of("too" + names))).isNotNull();
                    assertThat(tree.find(TreePath.of("later" + names))).isNull();
                }
                assertThat(lines).singleElement().asString().contains("was not replayed");
                lines.clear();
            }
        }
    }

    /** A copy that is put back under a running process is not mixed with the process's later changes. */
    @ParameterizedTest
    @ValueSource(strings = {"written over it", "renamed to it"})
    void aCopyPutBackWhileItIsInUseHoldsFromTheNextStartOn(String way) throws Exception {
        Path before = aside.resolve("before.db");
        try (WalBackedDatabase database = open()) {
            done(database.loadTree(STAMP), create("f"), write("f", "yesterday"));
        }
        Files.copy(file(), before);
        Checksum wanted = sum(copy(directory, Files.createTempDirectory(aside, "yesterday")));
        try (WalBackedDatabase database = open()) {
            Tree tree = database.loadTree(STAMP);
            done(tree, write("f", "today"), create("g"));
            database.prepareForReader();
            if (way.equals("renamed to it")) {
                Files.move(before, file(), StandardCopyOption.REPLACE_EXISTING);
            } else {
                Files.write(file(), Files.readAllBytes(before));
            }
            done(tree, create("h"), write("h", "goes on"));
            for (int second = 0; second < 100; second++) {
                database.tick(second);
            }
            assertThat(lines)
                    .containsExactly(
                            "[database] crit: " + file()
                                    + " was replaced or removed while it was in use, at version 5 (node 1, time 1795334209). The new file"
                                    + " is left unchanged and is used from the next start on (to keep the current files"
                                    + " instead: run 'quorate fs backup FILE' now, and 'quorate fs restore FILE' after this process has exited)");
            assertThat(tree.find(TreePath.of("h"))).isNotNull();
        }
        assertThat(sum(directory)).isEqualTo(wanted);
    }

    /** A database that was removed starts empty, whatever its write-ahead log holds. */
    @Test
    void anEmptyDataBaseStaysEmpty() throws Exception {
        try (WalBackedDatabase database = open()) {
            done(database.loadTree(STAMP), create("f"));
        }
        Files.delete(file());
        try (WalBackedDatabase database = open()) {
            assertThat(database.loadTree(STAMP).find(TreePath.of("f"))).isNull();
        }
    }

    private static void spoil(Path file, long at) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(at);
            int old = bytes.read();
            bytes.seek(at);
            bytes.write(old ^ 0x10);
        }
    }

    /** Leaves four changes only in the log, the first two known to be on disk, and returns their records. */
    private List<Segment.Placed> killedWithFourChanges(boolean synced) throws Exception {
        try (WalBackedDatabase database = open()) {
            Tree tree = database.loadTree(STAMP);
            done(tree, create("f"), write("f", "zero"), write("f", "one"));
            if (synced) {
                assertThat(database.sync()).isTrue();
            }
            done(tree, write("f", "two"), write("f", "three"));
            Path killed = copy(directory, Files.createTempDirectory(aside, "killed"));
            TmpfsDirectories.remove(directory.resolve("changes"));
            database.flush();
            for (Path each :
                    WalSegmentDirectory.beside(killed.resolve("config.db")).list()) {
                Files.createDirectory(directory.resolve("changes"));
                Files.copy(each, directory.resolve("changes").resolve(each.getFileName()));
            }
            Files.copy(killed.resolve("config.db"), directory.resolve("behind.db"));
        }
        List<Segment.Placed> records =
                WalSegmentDirectory.read(segment(1)).orThrow().records();
        return records.subList(records.size() - 4, records.size());
    }

    @Test
    void changesThatCannotBeReadAreNotPassedOver() throws Exception {
        List<Segment.Placed> records = killedWithFourChanges(true);
        spoil(segment(1), records.get(1).start() + 40);
        byte[] spoilt = Files.readAllBytes(segment(1));
        // A database that has all the changes is not affected.
        try (WalBackedDatabase database = open()) {
            assertThat(Objects.requireNonNull(database.loadTree(STAMP).find(TreePath.of("f")))
                            .size())
                    .isEqualTo(5);
        }
        assertThat(lines)
                .containsExactly("[database] warning: " + segment(1)
                        + " is damaged in a part that the database no longer needs: some file versions are lost");
        lines.clear();
        Files.write(segment(1), spoilt);
        Files.move(directory.resolve("behind.db"), file(), StandardCopyOption.REPLACE_EXISTING);
        try (WalBackedDatabase database = open()) {
            DatabaseException refusal = catchThrowableOfType(DatabaseException.class, () -> database.loadTree(STAMP));
            assertThat(refusal)
                    .hasMessage(segment(1) + " is damaged: bytes "
                            + records.get(1).start() + " to "
                            + records.get(2).start()
                            + " are corrupt, and they held changes made after version 2 (node 1, time"
                            + " 1795334209)");
            assertThat(refusal.fix())
                    .isEqualTo(
                            "do not delete it. If other nodes of the cluster are running, move it elsewhere and start again: they have"
                                    + " the unreadable changes. Otherwise first check the kernel log and try to repair the disk, because a start"
                                    + " without this file uses only " + file()
                                    + ", which may lack the last 60 s of changes");
            assertThat(lines.getLast()).isEqualTo("[database] crit: DB load failed");
        }
        Files.delete(segment(1));
        try (WalBackedDatabase database = open()) {
            assertThat(database.loadTree(STAMP).root().version()).isEqualTo(2);
        }
    }

    /**
     * A power failure may lose anything that was not known to be on disk, and the tree then returns to the state before
     * it.
     */
    @Test
    void whatAMachineWithoutPowerHasLostIsCutOff() throws Exception {
        List<Segment.Placed> records = killedWithFourChanges(false);
        Files.move(directory.resolve("behind.db"), file(), StandardCopyOption.REPLACE_EXISTING);
        spoil(segment(1), records.get(1).start() + 40);
        long lost = Files.size(segment(1)) - records.get(1).start();
        try (WalBackedDatabase database = open()) {
            Tree tree = database.loadTree(STAMP);
            assertThat(tree.root().version()).isEqualTo(3);
            assertThat(lines)
                    .containsExactly(
                            "[database] warning: discarded the last " + lost + " bytes of " + segment(1)
                                    + ", which were not completely on disk when the machine lost power",
                            "[database] notice: replayed 1 changes from " + segment(1) + ", now at version 3");
            done(tree, write("f", "again"));
            assertThat(sum(copy(directory, Files.createTempDirectory(aside, "killed"))))
                    .isEqualTo(tree.checksum());
        }
    }

    @Test
    void aSegmentOfANewerFormatIsNotGuessedAt() throws Exception {
        List<Segment.Placed> _ = killedWithFourChanges(true);
        spoil(segment(1), 11);
        try (WalBackedDatabase database = open()) {
            DatabaseException refusal = catchThrowableOfType(DatabaseException.class, () -> database.loadTree(STAMP));
            assertThat(refusal)
                    .hasMessageEndingWith(
                            "it has format 17, but this release supports only format 1; a newer release wrote it");
        }
    }

    @Test
    void whatIsSyncedIsForcedOnce() throws Exception {
        FaultyDisk disk = new FaultyDisk();
        try (WalBackedDatabase database = open(disk)) {
            Tree tree = database.loadTree(STAMP);
            done(tree, create("f"));
            int before = disk.forced;
            assertThat(database.sync()).isTrue();
            assertThat(database.sync()).isTrue();
            assertThat(disk.forced).isEqualTo(before + 1);
            // Changes that could not be synced are flushed to the database, and a new segment begins.
            done(tree, write("f", "text"));
            disk.fails = true;
            assertThat(database.sync()).isFalse();
            disk.fails = false;
            disk.databaseFails = true;
            for (int second = 1; second <= 3; second++) {
                assertThat(database.sync())
                        .as("a kernel tells once, and forgets what it could not write")
                        .isFalse();
                database.tick(second);
            }
            disk.databaseFails = false;
            database.tick(10);
            assertThat(database.sync()).isTrue();
            assertThat(lines)
                    .containsExactly(
                            "[database] crit: cannot write " + segment(1)
                                    + ": No space left on device (free up space on that disk)",
                            "[database] crit: " + file()
                                    + ": commit transaction failed: disk I/O error (no data is lost: the changes are in "
                                    + directory.resolve("changes") + "; retrying every 5 s)",
                            "[database] notice: " + file() + " is up to date again");
            assertThat(Objects.requireNonNull(stored()).size()).isEqualTo(4);
            assertThat(segment(2)).exists();
        }
    }

    /** Times may jump arbitrarily, because only versions matter. */
    @Test
    void clocksThatJumpChangeNothing() throws Exception {
        int[] times = {1795334209, 5, -1, 0, 1795334209, 1795334208};
        Checksum sum;
        Path killed;
        try (WalBackedDatabase database = open()) {
            Tree tree = database.loadTree(STAMP);
            for (int time : times) {
                tree.apply(create("f"), new Stamp(1, time, 0));
                tree.apply(write("f", "at " + time), new Stamp(1, time, 0));
                tree.apply(new Operation.SetMtime(TreePath.of("f"), time ^ 0x40000000), new Stamp(1, time, 0));
                if (time == -1) {
                    database.flush();
                }
            }
            sum = tree.checksum();
            killed = copy(directory, Files.createTempDirectory(aside, "killed"));
        }
        assertThat(sum(killed)).isEqualTo(sum);
        assertThat(sum(directory)).isEqualTo(sum);
    }
}
