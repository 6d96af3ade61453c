package org.quorate.pmxcfs.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreePath;

/**
 * Tests a start after a process was killed within a transaction and left SQLite's rollback journal next to the
 * database.
 */
class SqliteRollbackJournalTest {
    private static final Stamp STAMP = new Stamp(1, 1795334209, 0);
    private static final TreePath PATH = TreePath.of("f");
    private static final int PAGE = 4096;
    private static final int SECTOR = 512;

    private final List<String> lines = new ArrayList<>();
    private final LogSink log = (domain, level, text) -> lines.add(text);

    @TempDir
    private Path directory;

    private Path file() {
        return directory.resolve("config.db");
    }

    private String text() throws Exception {
        try (WalBackedDatabase database = WalBackedDatabase.open(file(), WalBackedDatabase.Settings.DEFAULT, log)) {
            Tree tree = database.loadTree(STAMP);
            return new String(Objects.requireNonNull(tree.find(PATH)).content(), UTF_8);
        }
    }

    /** Returns the content of the database file while the process runs. */
    private byte[] write(String... texts) throws Exception {
        try (WalBackedDatabase database = WalBackedDatabase.open(file(), WalBackedDatabase.Settings.DEFAULT, log)) {
            Tree tree = database.loadTree(STAMP);
            for (String text : texts) {
                tree.apply(new Operation.Create(PATH), STAMP);
                assertThat(tree.apply(new Operation.Write(PATH, 0, text.getBytes(UTF_8), true), STAMP)
                                .isOk())
                        .isTrue();
                database.flush();
            }
            return Files.readAllBytes(file());
        }
    }

    /** Writes the rollback journal that SQLite creates before it changes any page. */
    private void leaveJournal(byte[] before) throws IOException {
        try (DataOutputStream out =
                new DataOutputStream(Files.newOutputStream(directory.resolve("config.db-journal")))) {
            out.writeLong(0xD9D505F9_20A163D7L);
            out.writeInt(before.length / PAGE);
            out.writeInt(0);
            out.writeInt(before.length / PAGE);
            out.writeInt(SECTOR);
            out.writeInt(PAGE);
            out.write(new byte[SECTOR - 28]);
            for (int at = 0; at < before.length; at += PAGE) {
                int sum = 0;
                for (int i = PAGE - 200; i > 0; i -= 200) {
                    sum += before[at + i] & 0xFF;
                }
                out.writeInt(at / PAGE + 1);
                out.write(before, at, PAGE);
                out.writeInt(sum);
            }
        }
    }

    @Test
    void aTransactionThatWasNotFinishedIsUndone() throws Exception {
        byte[] before = write("whole");
        byte[] half = before.clone();
        ByteBuffer.wrap(half).putInt(24, ByteBuffer.wrap(half).getInt(24) + 1);
        half[PAGE] ^= 0x55;
        Files.write(file(), half);
        leaveJournal(before);
        assertThat(text()).isEqualTo("whole");
        assertThat(lines).isEmpty();
    }

    @Test
    void whatBelongsToAnotherFileIsNotPutIntoACopyFromYesterday() throws Exception {
        byte[] _ = write("yesterday");
        byte[] yesterday = Files.readAllBytes(file());
        byte[] today = write("today", "more");
        Files.write(file(), yesterday);
        leaveJournal(today);
        assertThat(text()).isEqualTo("yesterday");
        assertThat(lines.getFirst()).contains("config.db-journal.of-another-file");
        assertThat(directory.resolve("config.db-journal.of-another-file")).exists();
    }
}
