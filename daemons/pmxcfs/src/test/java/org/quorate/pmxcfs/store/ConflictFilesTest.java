package org.quorate.pmxcfs.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.StoreException;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.clusterfs.tree.TreeStore;

class ConflictFilesTest {
    private static final LogSink NO_LOG = (domain, level, text) -> {};
    private static final Stamp STAMP = new Stamp(1, 1000, 0);

    @TempDir
    Path directory;

    private Path database;
    private Tree tree;
    private ConflictFiles files;
    private long now = Instant.parse("2026-12-26T07:31:00Z").getEpochSecond();

    @BeforeEach
    void createTree() throws StoreException {
        database = directory.resolve("config.db");
        tree = Tree.create(TreeStore.NONE, NO_LOG, STAMP);
        files = new ConflictFiles(database, () -> now);
        write("storage.cfg");
    }

    private void write(String name) {
        TreePath path = TreePath.of(name);
        assertThat(tree.apply(new Operation.Create(path), STAMP).isOk()).isTrue();
        assertThat(tree.apply(new Operation.Write(path, 0, new byte[] {1, 2, 3}, false), STAMP)
                        .isOk())
                .isTrue();
    }

    @Test
    void keepsTheTreeAsOnePrivateDatabase() throws Exception {
        Path kept = Path.of(files.keep(tree, 2));

        assertThat(kept).hasFileName("config.db.conflict-1-20261226T073100Z-common-2");
        assertThat(directory.toFile().list()).hasSize(1);
        assertThat(Files.getPosixFilePermissions(kept)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(ConflictFile.list(database))
                .containsExactly(new ConflictFile(kept, 1, Instant.ofEpochSecond(now), 2));
        try (SqliteTreeDatabase copy = SqliteTreeDatabase.open(kept)) {
            assertThat(copy.loadTree(NO_LOG, STAMP).entries()).isEqualTo(tree.entries());
        }
    }

    @Test
    void keepsTheSameTreeOnlyOnce() throws Exception {
        String first = files.keep(tree, 2);
        now++;

        assertThat(files.keep(tree, 2)).isEqualTo(first);
        assertThat(ConflictFile.list(database)).hasSize(1);
    }

    @Test
    void doesNotTrustADamagedCopy() throws Exception {
        String first = files.keep(tree, 2);
        Files.writeString(Path.of(first), "damaged".repeat(100));

        assertThat(files.keep(tree, 2)).isNotEqualTo(first);
    }

    @Test
    void deletesTheOldestBeyondTheLimitEvenIfTheClockGoesBack() throws Exception {
        for (int i = 0; i < ConflictFiles.LIMIT + 2; i++) {
            write("file" + i);
            now -= 3600;
            files.keep(tree, 2);
        }

        assertThat(ConflictFile.list(database))
                .extracting(ConflictFile::number)
                .hasSize(ConflictFiles.LIMIT)
                .startsWith(3)
                .endsWith(ConflictFiles.LIMIT + 2);
    }

    @Test
    void deletesUnfinishedCopiesAndNothingElse() throws Exception {
        Path unfinished = Files.createFile(directory.resolve(".config.db.conflict-1-20261226T073100Z-common-2.7.new"));
        Path renamed = Files.createFile(directory.resolve("config.db.conflict-1-20261226T073100Z-common-2.mine"));

        files.keep(tree, 2);

        assertThat(unfinished).doesNotExist();
        assertThat(renamed).exists();
        assertThat(ConflictFile.list(database)).hasSize(1);
    }

    @Test
    void reportsADirectoryThatCannotBeWritten() {
        ConflictFiles missing = new ConflictFiles(directory.resolve("missing/config.db"), () -> now);

        assertThatThrownBy(() -> missing.keep(tree, 2))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("cannot save a copy of this node's files next to");
    }
}
