package org.quorate.pmxcfs.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.tree.Checksum;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.StoreException;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.clusterfs.tree.TreeStore;

class SpoolFileTest {
    private static final Stamp STAMP = new Stamp(1, 1, 0);

    @TempDir
    private Path directory;

    private final List<String> lines = new ArrayList<>();
    private final LogSink log = (domain, level, text) -> lines.add(text);

    private static Tree filled(Tree tree, String content) {
        for (String name : List.of("a", "b", "c")) {
            assertThat(tree.apply(new Operation.Create(TreePath.of(name)), STAMP)
                            .isOk())
                    .isTrue();
            assertThat(tree.apply(
                                    new Operation.Write(TreePath.of(name), 0, (name + content).getBytes(UTF_8), false),
                                    STAMP)
                            .isOk())
                    .isTrue();
        }
        return tree;
    }

    /** Reading the spool fails from its read number {@code failingRead} on, which may be never. */
    private void exchange(int failingRead, List<Checksum> outcomes) throws Exception {
        Path file = directory.resolve("config.db." + failingRead);
        Tree leader = filled(Tree.create(TreeStore.NONE, log, STAMP), "new");
        Checksum expected;
        try (WalBackedDatabase database = WalBackedDatabase.open(file, WalBackedDatabase.Settings.DEFAULT, log)) {
            Tree tree = filled(database.loadTree(STAMP), "old");
            Checksum old = tree.checksum();
            int[] reads = {0};
            tree.spoolAbove(
                    0,
                    new SpoolFile(
                            file,
                            () -> {
                                if (++reads[0] >= failingRead) {
                                    throw new UncheckedIOException(new IOException("the disk has failed"));
                                }
                            },
                            log));
            List<Entry> staged = leader.entries().stream().map(tree::stage).toList();
            try {
                boolean isCommitted = tree.commitUpdates(tree.index(), leader.index(), staged, 0);
                tree.releaseMemory();
                expected = isCommitted ? leader.checksum() : old;
                assertThat(tree.checksum()).isEqualTo(expected);
            } catch (UncheckedIOException endsTheProcess) {
                expected = tree.root().equals(leader.root()) && tree.index().equals(leader.index())
                        ? leader.checksum()
                        : old;
            }
        }
        try (WalBackedDatabase database = WalBackedDatabase.open(file, WalBackedDatabase.Settings.DEFAULT, log)) {
            assertThat(database.loadTree(STAMP).checksum()).isEqualTo(expected);
        }
        outcomes.add(expected);
    }

    @Test
    void theDatabaseHasOneWholeTreeWhereverReadingFails() throws Exception {
        List<Checksum> outcomes = new ArrayList<>();
        for (int failingRead = 1; failingRead <= 13; failingRead++) {
            exchange(failingRead, outcomes);
        }
        assertThat(outcomes.stream().distinct()).hasSize(2);
        assertThat(directory).isDirectoryNotContaining("glob:**.spool");
    }

    /** The disk has room for the spool or for the commit, but not for both. */
    @Test
    void anExchangeThatFailedWithTheSpoolIsRepeatedInMemory() throws Exception {
        List<Long> spooled = new ArrayList<>();
        TreeStore store = change -> {
            if (!spooled.isEmpty()) {
                throw new StoreException("database or disk is full");
            }
        };
        Tree tree = filled(Tree.create(store, log, STAMP), "old");
        tree.spoolAbove(0, recordingSpool(spooled));

        List<Boolean> outcomes = new ArrayList<>();
        for (String content : List.of("new", "new", "newer")) {
            Tree leader = filled(Tree.create(TreeStore.NONE, log, STAMP), content);
            List<Entry> staged = leader.entries().stream().map(tree::stage).toList();
            outcomes.add(tree.commitUpdates(tree.index(), leader.index(), staged, 0));
            tree.releaseMemory();
            spooled.clear();
            assertThat(tree.tryStoreAgain()).isTrue();
        }
        // After a success the spool is used again.
        assertThat(outcomes).containsExactly(false, true, false);
    }

    /** The copy of a diverged tree and the commit log are written before the commit, while the spool is full. */
    @Test
    void aFailureBeforeTheCommitSuspendsTheSpoolToo() throws Exception {
        List<Long> spooled = new ArrayList<>();
        Tree tree = filled(Tree.create(TreeStore.NONE, log, STAMP), "old");
        tree.spoolAbove(0, recordingSpool(spooled));
        Tree leader = filled(Tree.create(TreeStore.NONE, log, STAMP), "new");
        assertThat(leader.entries().stream().map(tree::stage).toList()).isEqualTo(leader.entries());
        assertThat(spooled).hasSize(3);

        tree.failToStore(new StoreException("No space left on device"));
        tree.releaseMemory();

        assertThat(leader.entries().stream().map(tree::stage).toList()).isEqualTo(leader.entries());
        assertThat(spooled).hasSize(3);
    }

    /** Returns a spool that adds the position of each write to the list. */
    private SpoolFile recordingSpool(List<Long> positions) {
        return new SpoolFile(directory.resolve("config.db"), () -> {}, log, new DiskOperations() {
            @Override
            void write(FileChannel file, byte[] bytes, long position) throws IOException {
                positions.add(position);
                super.write(file, bytes, position);
            }
        });
    }

    @Test
    void whatTheDiskRefusesStaysInMemory() {
        SpoolFile spool = new SpoolFile(directory.resolve("config.db"), () -> {}, log, new DiskOperations() {
            @Override
            void write(FileChannel file, byte[] bytes, long position) throws IOException {
                if (position > 0) {
                    throw new IOException("No space left on device");
                }
                super.write(file, bytes, position);
            }
        });
        List<Supplier<byte[]>> contents =
                List.of(spool.put(new byte[] {1}), spool.put(new byte[] {2}), spool.put(new byte[] {3}));
        assertThat(contents).map(content -> content.get()[0]).containsExactly((byte) 1, (byte) 2, (byte) 3);
        assertThat(lines).singleElement().asString().contains("No space left on device", "kept in memory");
        spool.clear();
    }

    @Test
    void aChangedContentIsNeverReturned() {
        SpoolFile spool = new SpoolFile(directory.resolve("config.db"), () -> {}, log, new DiskOperations() {
            @Override
            void write(FileChannel file, byte[] bytes, long position) throws IOException {
                super.write(file, new byte[bytes.length], position);
            }
        });
        assertThatThrownBy(spool.put(new byte[] {1, 2})::get).hasMessageContaining("its content has changed");
        spool.clear();
    }
}
