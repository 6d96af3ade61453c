package org.quorate.cli;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cli.command.ExitCode;
import org.quorate.pmxcfs.backup.BackupRestorer;

/** {@code quorate fs backup} and {@code restore}. */
final class FsBackupTest {
    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    private Path directory;

    @RegisterExtension
    private final CapturedConsole console = new CapturedConsole();

    @SuppressWarnings("NullAway.Init")
    private Path state;

    @SuppressWarnings("NullAway.Init")
    private Path backups;

    @BeforeEach
    void directories() throws Exception {
        state = Files.createDirectory(directory.resolve("state"));
        backups = Files.createDirectory(directory.resolve("backups"));
    }

    private int fs(String command, String... arguments) {
        console.clear();
        List<String> words = new ArrayList<>(
                List.of("fs", command, "--socket", InProcessPmxcfs.socket(state).toString()));
        words.addAll(List.of(arguments));
        return Main.execute(words.toArray(String[]::new));
    }

    private int offline(String command, String... arguments) {
        console.clear();
        List<String> words = new ArrayList<>(List.of(
                "fs", command, "--database", InProcessPmxcfs.database(state).toString()));
        words.addAll(List.of(arguments));
        return Main.execute(words.toArray(String[]::new));
    }

    private void put(String path, String content) throws Exception {
        Path file = Files.writeString(directory.resolve("content"), content);
        assertThat(fs("put", path, file.toString())).as(console.err()).isZero();
    }

    private JsonNode verified(Path database) throws Exception {
        console.clear();
        assertThat(Main.execute("fs", "verify", "--json", "--database", database.toString()))
                .as(console.err())
                .isZero();
        return new ObjectMapper().readTree(console.out());
    }

    private static List<String> names(Path of) throws Exception {
        try (var files = Files.list(of)) {
            return files.map(each -> each.getFileName().toString()).sorted().toList();
        }
    }

    /** Creates a tree with two files, backs it up, and then changes it. */
    private Path backedUp() throws Exception {
        Path backup = backups.resolve("b.db");
        try (InProcessPmxcfs _ = InProcessPmxcfs.in(state)) {
            assertThat(fs("mkdir", "priv")).isZero();
            put("priv/key", "secret");
            put("a", "as it was");
            assertThat(fs("backup", backup.toString())).as(console.err()).isZero();
            put("a", "changed");
            put("new", "x");
            assertThat(fs("rm", "priv/key")).isZero();
        }
        return backup;
    }

    @Test
    void aBackupIsTheRunningTreeAsAFile() throws Exception {
        Path backup = backups.resolve("b.db");
        try (InProcessPmxcfs _ = InProcessPmxcfs.in(state)) {
            assertThat(fs("mkdir", "priv")).isZero();
            put("priv/key", "secret");
            put("a", "x".repeat(1 << 20));
            Files.writeString(backup, "of yesterday");
            assertThat(fs("backup", backup.toString())).as(console.err()).isZero();
            assertThat(console.out())
                    .matches("version 15, 4 entries, 1048582 bytes, checksum [0-9a-f]{64} in " + backup + "\n");
            assertThat(fs("verify", "--json")).isZero();
        }
        JsonNode running = new ObjectMapper().readTree(console.out());
        JsonNode read = verified(backup);
        assertThat(read.get("checksum")).isEqualTo(running.get("checksum"));
        assertThat(read.get("tree_version")).isEqualTo(running.get("tree_version"));
        assertThat(names(backups)).containsExactly("b.db");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(backup)))
                .isEqualTo("rw-------");
        // The file is an SQLite database in the journal mode that the pmxcfs of Proxmox VE uses.
        byte[] header = Arrays.copyOf(Files.readAllBytes(backup), 20);
        assertThat(header).startsWith("SQLite format 3\0".getBytes(US_ASCII));
        assertThat(header[18]).isEqualTo((byte) 2);

        assertThat(offline("backup", backups.resolve("offline.db").toString())).isZero();
        assertThat(verified(backups.resolve("offline.db")).get("checksum")).isEqualTo(running.get("checksum"));
    }

    @Test
    void aBackupThatCannotBeMadeLeavesWhatIsThere() throws Exception {
        try (InProcessPmxcfs _ = InProcessPmxcfs.in(state)) {
            put("a", "1");
            byte[] before = Files.readAllBytes(InProcessPmxcfs.database(state));
            assertThat(fs("backup", InProcessPmxcfs.database(state).toString())).isEqualTo(ExitCode.ERROR);
            assertThat(console.err()).contains("is pmxcfs's own database: choose another name");
            assertThat(Files.readAllBytes(InProcessPmxcfs.database(state))).isEqualTo(before);
            assertThat(fs("backup", backups.resolve("none/b.db").toString())).isEqualTo(ExitCode.ERROR);
            assertThat(console.err()).contains("none is not a directory");
            assertThat(fs("backup", backups.toString())).isEqualTo(ExitCode.ERROR);
            assertThat(console.err()).contains("is not a regular file");
        }
        Path empty = Files.createFile(backups.resolve("empty.db"));
        console.clear();
        assertThat(Main.execute("fs", "backup", "--database", empty.toString(), backups + "/b.db"))
                .isEqualTo(ExitCode.ERROR);
        assertThat(console.err()).contains("is empty: nothing was ever stored in it");
        assertThat(names(backups)).containsExactly("empty.db");
    }

    /** An empty ID stands for a backup of an earlier release. The IDs are 20 times their letter. */
    @ParameterizedTest
    @CsvSource({
        // A rollback of a running cluster keeps its ID.
        "b, true, true, true, c",
        "'', true, true, true, c",
        // So does a restore on each node, or on a standalone one, if the backup has no ID.
        "'', true, true, false, c",
        "'', false, false, false, c",
        // A new installation gets the ID of the lost cluster or node.
        "b, true, false, false, b",
        "b, true, false, true, b",
        "b, true, true, false, b",
        "b, false, false, false, b"
    })
    void aRestoreLeavesTheIdThatOthersKnow(
            String ofBackup, boolean wasInCluster, boolean isInCluster, boolean isRollback, String expected)
            throws Exception {
        String backup = backups.resolve("b.db").toString();
        try (InProcessPmxcfs _ =
                ofBackup.isEmpty() ? InProcessPmxcfs.in(state) : InProcessPmxcfs.withId(state, ofBackup.repeat(20))) {
            put(wasInCluster ? "corosync.conf" : "a", "totem {\n}\n");
            assertThat(fs("backup", backup)).as(console.err()).isZero();
        }
        state = Files.createDirectory(directory.resolve("current"));
        try (InProcessPmxcfs _ = InProcessPmxcfs.withId(state, "c".repeat(20))) {
            put(isInCluster ? "corosync.conf" : "a", "totem {\n}\n");
        }
        List<String> words = new ArrayList<>(isRollback ? List.of("--newer-than", "99", backup) : List.of(backup));
        words.addFirst("--dry-run");
        assertThat(offline("restore", words.toArray(String[]::new)))
                .as(console.err())
                .isZero();
        assertThat(console.out().contains("cluster-id")).isEqualTo(!expected.equals("c"));
        words.removeFirst();
        assertThat(offline("restore", words.toArray(String[]::new)))
                .as(console.err())
                .isZero();
        assertThat(offline("cat", "cluster-id")).isZero();
        assertThat(console.out()).isEqualTo(expected.repeat(20) + "\n");
    }

    @Test
    void anImportSkipsAnotherId() throws Exception {
        Path files = Files.createDirectory(directory.resolve("export"));
        Files.writeString(files.resolve("cluster-id"), "b".repeat(20));
        Files.writeString(files.resolve("user.cfg"), "x");
        try (InProcessPmxcfs _ = InProcessPmxcfs.withId(state, "c".repeat(20))) {
            assertThat(fs("import", files.toString())).as(console.err()).isZero();
            assertThat(console.err()).startsWith("skipped cluster-id: ");
            assertThat(fs("cat", "user.cfg")).isZero();
            assertThat(fs("cat", "cluster-id")).isZero();
            assertThat(console.out()).isEqualTo("c".repeat(20) + "\n");
        }
    }

    @Test
    void aRestoreShowsWhatItWouldDoAndDoesIt() throws Exception {
        Path backup = backedUp();
        String lines = """
                changed  a, 7 bytes to 9 bytes
                removed  new, 1 byte
                added    priv/key, 6 bytes
                version 8, 4 entries, 15 bytes would replace version 15, 4 entries, 8 bytes
                """;
        assertThat(offline("restore", "--dry-run", backup.toString())).isZero();
        assertThat(console.out()).isEqualTo(lines);
        try (InProcessPmxcfs _ = InProcessPmxcfs.in(state)) {
            assertThat(fs(
                            "restore",
                            "--database",
                            InProcessPmxcfs.database(state).toString(),
                            "--dry-run",
                            "" + backup))
                    .isZero();
            assertThat(console.out())
                    .isEqualTo(lines + "pmxcfs is using " + InProcessPmxcfs.database(state)
                            + ": stop it before the restore.\n");
            assertThat(offline("restore", backup.toString())).isEqualTo(ExitCode.ERROR);
            assertThat(console.err()).contains("pmxcfs is using ").contains("stop it first");
        }
        JsonNode before = verified(InProcessPmxcfs.database(state));
        // The files that a killed process leaves next to its database would be mistaken for those of the restored one.
        Files.writeString(state.resolve("config.db-wal"), "");
        Files.writeString(state.resolve("changes").resolve("1"), "later changes");

        assertThat(offline("restore", backup.toString())).as(console.err()).isZero();
        String[] said = console.out().split("\n");
        assertThat(said).hasSize(2);
        assertThat(said[0]).startsWith("restored version 8, 4 entries, 15 bytes, checksum ");
        assertThat(said[1]).startsWith("the previous database is saved as " + state + "/config.db.before-restore-");
        Path kept = Path.of(said[1].substring("the previous database is saved as ".length()));
        String mark = kept.getFileName().toString().substring("config.db".length());
        assertThat(names(state))
                .containsExactly(
                        ".pmxcfs.lockfile",
                        "changes" + mark,
                        "config.db",
                        "config.db" + mark,
                        "config.db" + mark + "-wal");
        assertThat(verified(InProcessPmxcfs.database(state)).get("checksum"))
                .isEqualTo(verified(backup).get("checksum"));
        assertThat(verified(kept).get("checksum")).isEqualTo(before.get("checksum"));
        try (InProcessPmxcfs _ = InProcessPmxcfs.in(state)) {
            assertThat(fs("cat", "priv/key", "a")).isZero();
            assertThat(console.out()).isEqualTo("secretas it was");
        }
    }

    @Test
    void aDamagedBackupIsRefusedAndADamagedDataBaseReplaced() throws Exception {
        Path backup = backedUp();
        byte[] whole = Files.readAllBytes(backup);
        byte[] present = Files.readAllBytes(InProcessPmxcfs.database(state));
        Path damaged = backups.resolve("damaged.db");
        Files.write(damaged, Arrays.copyOf(whole, whole.length / 2));
        for (Path bad : List.of(damaged, Files.createFile(backups.resolve("empty.db")), backups.resolve("none.db"))) {
            for (String[] how : new String[][] {{"--dry-run", bad.toString()}, {bad.toString()}}) {
                assertThat(offline("restore", how)).isEqualTo(ExitCode.ERROR);
                assertThat(console.err())
                        .containsAnyOf(
                                bad + " is damaged: ", bad + " is empty: ", bad + " does not exist or is not readable");
            }
        }
        assertThat(offline("restore", damaged.toString())).isEqualTo(ExitCode.ERROR);
        assertThat(console.err()).endsWith("\nTo fix: use a different backup. Nothing was changed.\n");
        assertThat(Files.readAllBytes(InProcessPmxcfs.database(state))).isEqualTo(present);
        assertThat(names(state)).containsExactly(".pmxcfs.lockfile", "changes", "config.db");

        Files.write(InProcessPmxcfs.database(state), Arrays.copyOf(whole, whole.length / 2));
        assertThat(offline("restore", "--dry-run", backup.toString())).isZero();
        assertThat(console.out()).startsWith("Cannot compare with the current database: ");
        assertThat(offline("restore", backup.toString())).as(console.err()).isZero();
        assertThat(verified(InProcessPmxcfs.database(state)).get("checksum"))
                .isEqualTo(verified(backup).get("checksum"));
    }

    @Test
    void aBackupBesideTheDataBaseIsReadByItself() throws Exception {
        Path backup = state.resolve("backup.db");
        try (InProcessPmxcfs _ = InProcessPmxcfs.in(state)) {
            put("a", "as it was");
            assertThat(fs("backup", backup.toString())).as(console.err()).isZero();
            put("a", "changed since");
        }
        JsonNode before = verified(backup);
        assertThat(offline("restore", backup.toString())).as(console.err()).isZero();
        assertThat(verified(InProcessPmxcfs.database(state)).get("checksum")).isEqualTo(before.get("checksum"));
        assertThat(offline("cat", "a")).isZero();
        assertThat(console.out()).isEqualTo("as it was");
    }

    @Test
    void whatIsKeptIsReadWithItsJournal() throws Exception {
        Path killed = Files.createDirectory(directory.resolve("killed"));
        Path backup = backups.resolve("b.db");
        JsonNode running;
        try (InProcessPmxcfs _ = InProcessPmxcfs.in(state)) {
            put("a", "as it was");
            assertThat(fs("backup", backup.toString())).as(console.err()).isZero();
            put("a", "changed since");
            assertThat(fs("verify", "--json")).isZero();
            running = new ObjectMapper().readTree(console.out());
            // Copy the state that a process killed now would leave: the database lacks the changes in the write-ahead
            // log.
            Process copy = new ProcessBuilder("cp", "-r", state + "/config.db", state + "/changes", killed.toString())
                    .inheritIO()
                    .start();
            assertThat(copy.waitFor()).isZero();
        }
        BackupRestorer backupRestorer = new BackupRestorer(InProcessPmxcfs.database(killed), null);
        String said = backupRestorer
                .run(backup, LocalDateTime.of(2026, 1, 2, 3, 4, 5))
                .getLast();
        assertThat(verified(Path.of(said.substring("the previous database is saved as ".length())))
                        .get("checksum"))
                .isEqualTo(running.get("checksum"));
        assertThat(verified(InProcessPmxcfs.database(killed)).get("checksum"))
                .isEqualTo(verified(backup).get("checksum"));
    }

    @Test
    void restoresInOneSecondKeepAllThatWasThere() throws Exception {
        Path backup = backedUp();
        JsonNode first = verified(InProcessPmxcfs.database(state));
        LocalDateTime now = LocalDateTime.of(2026, 1, 2, 3, 4, 5);
        BackupRestorer backupRestorer = new BackupRestorer(InProcessPmxcfs.database(state), null);
        assertThat(backupRestorer.run(backup, now).getLast()).endsWith("config.db.before-restore-20260102-030405");
        assertThat(backupRestorer.run(backup, now).getLast()).endsWith("config.db.before-restore-20260102-030405-2");
        assertThat(verified(state.resolve("config.db.before-restore-20260102-030405"))
                        .get("checksum"))
                .isEqualTo(first.get("checksum"));
    }

    @Test
    void inAClusterItIsSaidWhichTreeWins() throws Exception {
        Path backup = backups.resolve("b.db");
        try (InProcessPmxcfs _ = InProcessPmxcfs.in(state)) {
            put("corosync.conf", "totem {\n}\n");
            assertThat(fs("backup", backup.toString())).as(console.err()).isZero();
        }
        assertThat(offline("restore", backup.toString())).as(console.err()).isZero();
        assertThat(console.out())
                .contains("If a running node has a database version above 4, this node copies that database");
        assertThat(offline("restore", "--newer-than", "1000", backup.toString()))
                .as(console.err())
                .isZero();
        assertThat(console.out())
                .startsWith("restored version 1001, ")
                .contains("Nodes with a database version below 1001 copy the restored files when this node joins");
        assertThat(verified(InProcessPmxcfs.database(state)).get("tree_version").asInt())
                .isEqualTo(1001);
        assertThat(offline("restore", "--newer-than", "2", backup.toString())).isZero();
        assertThat(console.out()).startsWith("restored version 5, ");
        assertThat(offline("restore", "--newer-than", "-1", backup.toString())).isEqualTo(ExitCode.USAGE);
        try (InProcessPmxcfs _ = InProcessPmxcfs.in(state)) {
            put("after", "1");
            assertThat(fs("verify", "--json")).isZero();
            assertThat(new ObjectMapper()
                            .readTree(console.out())
                            .get("tree_version")
                            .asInt())
                    .isEqualTo(8);
        }
    }
}
