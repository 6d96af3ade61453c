package org.quorate.pmxcfs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.clusterfs.commit.CommitLog;
import org.quorate.clusterfs.commit.TreeLineage;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.pmxcfs.store.SqliteTreeDatabase;

/** Tests the database and the commit log together. */
class PmxcfsStorageTest {
    private static final Stamp STAMP = new Stamp(1, 1000, 0);

    @TempDir
    private Path directory;

    private PmxcfsStorage open() throws Exception {
        return PmxcfsStorage.open(
                directory.resolve("config.db"),
                60,
                new PmxcfsLogger(false, new PrintStream(OutputStream.nullOutputStream())));
    }

    private TreeLineage lineageAtStart() throws Exception {
        try (PmxcfsStorage storage = open()) {
            return storage.openCommitLog(storage.database().loadTree(STAMP), false)
                    .state()
                    .lineage();
        }
    }

    @Test
    void theLineageLastsUntilAnotherProgramWritesTheDatabase() throws Exception {
        TreeLineage lineage = new TreeLineage(7, List.of());
        try (PmxcfsStorage storage = open()) {
            CommitLog commits = storage.openCommitLog(storage.database().loadTree(STAMP), true);
            commits.adopt(commits.state().withLineage(lineage));
            CompletableFuture<Boolean> synced = new CompletableFuture<>();
            storage.startSyncs(Runnable::run, synced::completeExceptionally);
            storage.backgroundSync().start(synced::complete);
            assertThat(synced).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(true);
        }
        assertThat(lineageAtStart()).isEqualTo(lineage);

        try (SqliteTreeDatabase foreign = SqliteTreeDatabase.open(directory.resolve("config.db"))) {
            assertThat(foreign.loadTree(LogSink.NONE, STAMP)
                            .apply(new Operation.Create(TreePath.of("f")), STAMP)
                            .isOk())
                    .isTrue();
        }
        assertThat(lineageAtStart()).isEqualTo(TreeLineage.UNKNOWN);
        assertThat(lineageAtStart())
                .as("when the new segment matches the database")
                .isEqualTo(TreeLineage.UNKNOWN);
    }
}
