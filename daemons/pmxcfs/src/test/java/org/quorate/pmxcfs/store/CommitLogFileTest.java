package org.quorate.pmxcfs.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.clusterfs.commit.CommitLog;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.StoreException;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreeStore;

/** The file keeps the contract of {@code CommitLogStorage}, on which the tests of {@code CommitLog} rely. */
class CommitLogFileTest {
    @TempDir
    Path directory;

    private CommitLogFile storage() {
        return new CommitLogFile(directory.resolve("config.db"));
    }

    private Path file() {
        return directory.resolve("changes/commit.log");
    }

    @Test
    void everyWriteIsInTheFileWhenItsCallReturns() throws Exception {
        try (CommitLogFile writer = storage();
                CommitLogFile reader = storage()) {
            assertThat(reader.read()).isEmpty();

            writer.replace(new byte[] {1, 2});
            writer.append(new byte[] {3}, false);
            assertThat(reader.read()).containsExactly(1, 2, 3);
            writer.append(new byte[] {4}, true);
            assertThat(reader.read()).containsExactly(1, 2, 3, 4);

            writer.replace(new byte[] {5});
            writer.append(new byte[] {6}, false);
            assertThat(reader.read()).containsExactly(5, 6);
            assertThat(file()).hasBinaryContent(new byte[] {5, 6});
        }
    }

    @Test
    void aLogIsReadBackAfterARestart() throws Exception {
        Tree tree = Tree.create(TreeStore.NONE, LogSink.NONE, new Stamp(0, 1000, 0));
        try (CommitLogFile before = storage();
                CommitLogFile after = storage()) {
            CommitLog.open(tree, before).promise(7);

            assertThat(CommitLog.open(tree, after).promised()).isEqualTo(7);
        }
    }

    @Test
    void aFileThatCannotBeWrittenIsNamed() throws Exception {
        try (CommitLogFile storage = storage()) {
            CommitLog log = CommitLog.open(Tree.create(TreeStore.NONE, LogSink.NONE, new Stamp(0, 1000, 0)), storage);
            Files.createDirectories(file().resolve("in-the-way"));

            assertThatThrownBy(log::ensureStored)
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining("cannot write " + file());
        }
    }
}
