package org.quorate.clusterfs.tree;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.quorate.clusterfs.log.LogSink;

/**
 * Tests each limit of a tree when it is reached, exceeded by one and exceeded tenfold, and oversized trees that other
 * nodes have made.
 */
class TreeLimitsTest {
    private static final int MIB = 1 << 20;
    private static final Stamp STAMP = new Stamp(0, 1795334209, 5000);
    private static final int FILES = 128;
    /** All files share one content, so that a full tree takes no memory. */
    private static final byte[] CONTENT = new byte[MIB];

    private final List<String> lines = new ArrayList<>();
    private final LogSink log = (domain, level, text) -> lines.add(text);

    private static TreePath path(String path) {
        return TreePath.of(path);
    }

    private Tree tree(int files, byte[] content) throws Exception {
        List<Row> rows = new ArrayList<>();
        rows.add(new Row(0, 0, files + 1, 0, 5, 8, FileName.of("__version__").bytes(), null));
        for (int i = 0; i < files; i++) {
            rows.add(new Row(i + 2, 0, i + 2, 0, 5, 8, FileName.of("f" + i).bytes(), content));
        }
        return Tree.load(rows, TreeStore.NONE, log, STAMP);
    }

    private static @Nullable Errno done(Tree tree, Operation operation) {
        return tree.applyLocally(operation, STAMP).errno();
    }

    private static @Nullable Errno create(Tree tree, String path) {
        return done(tree, new Operation.Create(path(path)));
    }

    private static @Nullable Errno write(Tree tree, String path, int offset, int count) {
        return done(tree, new Operation.Write(path(path), offset, new byte[count], false));
    }

    @Test
    void aFileHasAMebibyte() throws Exception {
        Tree tree = tree(0, CONTENT);
        assertThat(create(tree, "f")).isNull();
        assertThat(write(tree, "f", 0, MIB)).isNull();
        assertThat(write(tree, "f", 0, MIB + 1)).isEqualTo(Errno.EFBIG);
        assertThat(write(tree, "f", MIB, 1)).isEqualTo(Errno.EFBIG);
        assertThat(write(tree, "f", 10 * MIB, 1)).isEqualTo(Errno.EFBIG);
        assertThat(write(tree, "f", -1, 1)).isEqualTo(Errno.EFBIG);
        assertThat(done(tree, Operation.Write.truncateTo(path("f"), MIB + 1))).isEqualTo(Errno.EFBIG);
        assertThat(done(tree, Operation.Write.truncateTo(path("f"), 10 * MIB))).isEqualTo(Errno.EFBIG);
        assertThat(Objects.requireNonNull(tree.find(path("f"))).size()).isEqualTo(MIB);
    }

    @Test
    void allFilesHaveWhatDfShows() throws Exception {
        Tree tree = tree(FILES - 1, CONTENT);
        assertThat(create(tree, "last")).isNull();
        assertThat(write(tree, "last", 0, MIB - 1)).isNull();
        assertThat(write(tree, "last", MIB - 1, 1)).isNull();
        assertThat(tree.usage().freeBlocks()).isZero();
        assertThat(create(tree, "empty")).as("takes no room").isNull();
        assertThat(write(tree, "empty", 0, 1)).isEqualTo(Errno.ENOSPC);
        assertThat(write(tree, "empty", 0, MIB)).isEqualTo(Errno.ENOSPC);
        assertThat(done(tree, Operation.Write.truncateTo(path("empty"), 1))).isEqualTo(Errno.ENOSPC);
        assertThat(write(tree, "last", 0, MIB))
                .as("in the place of other bytes")
                .isNull();
        assertThat(done(tree, Operation.Write.truncateTo(path("last"), MIB - 1)))
                .isNull();
        assertThat(write(tree, "empty", 0, 2)).isEqualTo(Errno.ENOSPC);
        assertThat(write(tree, "empty", 0, 1)).isNull();
        assertThat(tree.usage().bytes()).isEqualTo(Usage.BYTES);
        assertThat(lines).isEmpty();
    }

    /** A node without limits made this tree. Everything but growth is possible. */
    @Test
    void aTreeOfTenTimesTheSizeCanBeReadAndShrunk() throws Exception {
        Tree tree = tree(10 * FILES, CONTENT);
        assertThat(tree.usage().freeBlocks()).isZero();
        assertThat(Objects.requireNonNull(tree.find(path("f1279"))).size()).isEqualTo(MIB);
        assertThat(write(tree, "f1", MIB - 1, 1)).isNull();
        assertThat(done(tree, new Operation.Rename(path("f1"), path("g")))).isNull();
        assertThat(done(tree, Operation.Write.truncateTo(path("f0"), 1))).isNull();
        assertThat(write(tree, "f0", 0, 2)).isEqualTo(Errno.ENOSPC);
        for (int i = 2; i < 1154; i++) {
            assertThat(done(tree, new Operation.Delete(path("f" + i)))).isNull();
        }
        assertThat(write(tree, "f0", 0, 2)).isNull();
    }

    @Test
    void asManyEntriesAsDfShows() throws Exception {
        int most = (int) Usage.ENTRIES;
        Tree tree = tree(most - 2, new byte[0]);
        assertThat(done(tree, new Operation.MakeDirectory(path("last")))).isNull();
        assertThat(tree.usage().freeEntries()).isZero();
        assertThat(create(tree, "more")).isEqualTo(Errno.ENOSPC);
        assertThat(done(tree, new Operation.MakeDirectory(path("more")))).isEqualTo(Errno.ENOSPC);
        assertThat(create(tree, "f1")).isEqualTo(Errno.EEXIST);
        assertThat(write(tree, "f1", 0, 1)).isNull();
        // The group delivers a change that another node has admitted.
        assertThat(tree.apply(new Operation.Create(path("others")), STAMP).errno())
                .isNull();
        assertThat(done(tree, new Operation.Delete(path("f1")))).isNull();
        assertThat(create(tree, "more")).isEqualTo(Errno.ENOSPC);
        assertThat(done(tree, new Operation.Delete(path("f2")))).isNull();
        assertThat(create(tree, "more")).isNull();
    }

    @Test
    void aPathHasWhatAKernelTakes() throws Exception {
        Tree tree = tree(0, CONTENT);
        String directory = "d".repeat(255);
        String at = directory;
        while (at.length() < Usage.LONGEST_PATH) {
            assertThat(done(tree, new Operation.MakeDirectory(path(at)))).isNull();
            at += "/" + directory;
        }
        assertThat(at).hasSize(Usage.LONGEST_PATH);
        assertThat(create(tree, at + "e")).isEqualTo(Errno.ENAMETOOLONG);
        assertThat(create(tree, at + "e".repeat(9 * at.length()))).isEqualTo(Errno.ENAMETOOLONG);
        assertThat(done(tree, new Operation.MakeDirectory(path(at + "e")))).isEqualTo(Errno.ENAMETOOLONG);
        assertThat(create(tree, at)).isNull();
        assertThat(done(tree, new Operation.Rename(path(at), path(at + "e")))).isEqualTo(Errno.ENAMETOOLONG);
    }

    /** Some kernels allow longer names, but other kernels could not list their directory. */
    @Test
    void aNameHasWhatEveryKernelTakes() throws Exception {
        Tree tree = tree(0, CONTENT);
        String name = "n".repeat(1024);
        assertThat(create(tree, name)).isNull();
        for (String longer : new String[] {name + "n", "é".repeat(513), name.repeat(3)}) {
            assertThat(create(tree, longer)).isEqualTo(Errno.ENAMETOOLONG);
            assertThat(done(tree, new Operation.MakeDirectory(path(longer)))).isEqualTo(Errno.ENAMETOOLONG);
            assertThat(done(tree, new Operation.Rename(path(name), path(longer))))
                    .isEqualTo(Errno.ENAMETOOLONG);
        }
    }

    /** Only a faulty member sends such a path, because the kernel resolves the dot. */
    @Test
    void aLeadingDotDoesNotDuplicateAName() throws Exception {
        Tree tree = Tree.create(TreeStore.NONE, LogSink.NONE, STAMP);
        assertThat(tree.apply(new Operation.MakeDirectory(path("nodes")), STAMP).errno())
                .isNull();
        assertThat(tree.apply(new Operation.Create(path("file")), STAMP).errno())
                .isNull();
        List<Entry> before = tree.entries();

        for (Operation operation : List.of(
                new Operation.MakeDirectory(path("./nodes")),
                new Operation.Create(path("./nodes")),
                new Operation.Rename(path("file"), path("./nodes")))) {
            assertThat(tree.apply(operation, STAMP).errno()).as("%s", operation).isEqualTo(Errno.EEXIST);
        }
        assertThat(tree.entries()).isEqualTo(before);
    }

    /** pmxcfs admits everything. Rather than run out of memory, the tree stops changing and logs that once. */
    @Test
    void whatTheGroupDeliversIsTakenWhileThereIsMemory() throws Exception {
        Tree tree = tree(FILES, CONTENT);
        tree.useAtMost(FILES * (MIB + 1000L));
        assertThat(tree.apply(new Operation.Create(path("others")), STAMP).errno())
                .isNull();
        Operation write = new Operation.Write(path("others"), 0, new byte[MIB], false);
        assertThat(tree.apply(write, STAMP).errno()).isEqualTo(Errno.EIO);
        assertThat(tree.apply(write, STAMP).errno()).isEqualTo(Errno.EIO);
        assertThat(tree.hasFailedForGood()).isTrue();
        assertThat(lines)
                .singleElement()
                .asString()
                .startsWith("the cluster's files need 129 MiB of memory, but this process may use only 128 MiB");
        assertThat(Objects.requireNonNull(tree.find(path("f1"))).size()).isEqualTo(MIB);
        assertThat(tree.reserveMemory(0)).isFalse();
    }
}
