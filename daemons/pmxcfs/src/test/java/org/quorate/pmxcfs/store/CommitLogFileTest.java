package org.quorate.pmxcfs.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.clusterfs.commit.CommitLog;
import org.quorate.clusterfs.commit.LastTerm;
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
        return new CommitLogFile(directory.resolve("config.db"), new DiskOperations(), LogSink.NONE);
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

    /** Runs an action at each sync of a file. */
    private static final class HookedDisk extends DiskOperations {
        private Executable atSync = () -> {};

        @Override
        void force(FileChannel file) throws IOException {
            try {
                atSync.execute();
            } catch (Throwable e) {
                throw new IOException(e.getMessage(), e);
            }
        }
    }

    @Test
    void aCompactionKeepsWhatIsAppendedWhileItWaitsForTheDisk() throws Exception {
        HookedDisk disk = new HookedDisk();
        try (CommitLogFile storage = new CommitLogFile(directory.resolve("config.db"), disk, LogSink.NONE)) {
            storage.replace(new byte[] {1, 2});
            disk.atSync = () -> storage.append(new byte[] {7}, false);
            assertThat(storage.sync()).isTrue();
            storage.compact(new byte[] {3});
            storage.append(new byte[] {4}, false);
            assertThat(storage.read()).as("nothing was synced").containsExactly(1, 2, 4);

            storage.compactIfRequested();
            assertThat(storage.read()).containsExactly(3, 4, 7, 7, 7);
        }
    }

    @Test
    void aReplacementCancelsACompaction() throws Exception {
        try (CommitLogFile storage = storage()) {
            storage.replace(new byte[] {1});
            storage.compact(new byte[] {2});
            storage.replace(new byte[] {3});
            storage.compactIfRequested();

            assertThat(storage.read()).containsExactly(3);
        }
    }

    @Test
    void aFailedSyncCountsUntilTheFileIsReplaced() throws Exception {
        HookedDisk disk = new HookedDisk();
        try (CommitLogFile storage = new CommitLogFile(directory.resolve("config.db"), disk, LogSink.NONE)) {
            storage.replace(new byte[] {1});
            storage.append(new byte[] {2}, false);
            disk.atSync = () -> {
                throw new IOException("Input/output error");
            };
            assertThat(storage.sync()).isFalse();
            disk.atSync = () -> {};

            assertThat(storage.sync()).isFalse();
            assertThatThrownBy(() -> storage.append(new byte[] {3}, false)).hasMessageContaining("Input/output error");
            storage.replace(new byte[] {4});
            assertThat(storage.sync()).isTrue();
        }
    }

    @Test
    void aLogIsReadBackAfterARestart() throws Exception {
        Tree tree = Tree.create(TreeStore.NONE, LogSink.NONE, new Stamp(0, 1000, 0));
        try (CommitLogFile before = storage();
                CommitLogFile after = storage()) {
            CommitLog.open(tree, before).promise(7, LastTerm.NONE);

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
