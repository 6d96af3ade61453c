package org.quorate.pmxcfs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.status.NodeStatus;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.pmxcfs.owner.FileSystemThread;
import org.quorate.pmxcfs.owner.LocalWriting;
import org.quorate.pmxcfs.owner.WallClock;
import org.quorate.pmxcfs.store.JournaledDatabase;
import org.quorate.pmxcfs.store.TreeDatabase;

/** Checks that a copy of the database made by another program has every change that was acknowledged before. */
class DatabaseReadersTest {
    private static final Stamp STAMP = new Stamp(0, 1_795_334_209, 0);
    private static final TreePath PATH = TreePath.of("f");

    @TempDir
    private Path directory;

    @Test
    void aCopyHasWhatWasAcknowledgedBefore() throws Exception {
        Path file = directory.resolve("config.db");
        try (JournaledDatabase database =
                JournaledDatabase.open(file, JournaledDatabase.Settings.DEFAULT, LogSink.NONE)) {
            Tree tree = database.loadTree(STAMP);
            NodeStatus status = new NodeStatus("n1", 0, 1, LogSink.NONE);
            // The database gets no ticks here, so only a reader triggers a flush.
            try (FileSystemThread thread = new FileSystemThread(
                            tree, status, new LocalWriting(tree, WallClock.SYSTEM), WallClock.SYSTEM, failure -> {})
                    .start()) {
                DatabaseReaders readers = DatabaseReaders.start(file, thread, database, LogSink.NONE);
                assumeTrue(readers != null, "only root may hold up who opens a file");
                try (readers) {
                    assertThat(thread.change(new Operation.Create(PATH)).isOk()).isTrue();
                    for (String text : new String[] {"1", "22", "333"}) {
                        assertThat(thread.change(new Operation.Write(PATH, 0, text.getBytes(UTF_8), true))
                                        .isOk())
                                .isTrue();
                        Path copy = directory.resolve("copy-" + text);
                        Process copying = new ProcessBuilder("cp", file.toString(), copy.toString()).start();
                        assertThat(copying.waitFor()).isZero();
                        try (TreeDatabase copied = TreeDatabase.open(copy)) {
                            assertThat(Objects.requireNonNull(copied.loadTree(LogSink.NONE, STAMP)
                                                    .find(PATH))
                                            .content())
                                    .asString(UTF_8)
                                    .isEqualTo(text);
                        }
                    }
                }
            }
        }
    }
}
