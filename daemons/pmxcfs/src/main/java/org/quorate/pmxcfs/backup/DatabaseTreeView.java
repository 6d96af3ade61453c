package org.quorate.pmxcfs.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.journal.PathHistory;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.tree.ClusterId;
import org.quorate.clusterfs.tree.DamagedTreeException;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Row;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.StoreException;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.clusterfs.tree.TreeStore;
import org.quorate.clusterfs.tree.Usage;
import org.quorate.pmxcfs.control.Listing;
import org.quorate.pmxcfs.control.RefusedException;
import org.quorate.pmxcfs.control.TreeReport;
import org.quorate.pmxcfs.control.TreeSnapshot;
import org.quorate.pmxcfs.store.DatabaseException;
import org.quorate.pmxcfs.store.FileVersionReader;
import org.quorate.pmxcfs.store.InterruptedRestore;
import org.quorate.pmxcfs.store.WalBackedDatabase;

/** The tree in a database file. The file is copied first, because opening a database writes to it. */
public final class DatabaseTreeView implements TreeView {
    private static final String VERSION_ROW = "__version__";

    /** The suffixes of the database file and of the files that a killed process may have left next to it. */
    private static final List<String> SUFFIXES = List.of("", "-wal", "-journal");

    private final Tree tree;
    private final FileVersionReader history;

    private DatabaseTreeView(Tree tree, FileVersionReader history) {
        this.tree = tree;
        this.history = history;
    }

    /**
     * Reads a database with the same checks as at startup.
     *
     * @throws RefusedException if it is damaged; the message gives the reason and the fix
     */
    static DatabaseTreeView read(Path database) throws IOException, RefusedException {
        return read(database, null);
    }

    /** Reads a backup. If it is damaged, the suggested fix is to use another one. */
    static DatabaseTreeView readBackup(Path backup) throws IOException, RefusedException {
        return read(backup, "use a different backup. Nothing was changed.");
    }

    /** Reads a tree that was saved when it lost a merge. */
    public static DatabaseTreeView readKept(Path kept) throws IOException, RefusedException {
        return read(kept, "another node of the losing side may have a copy. --discard deletes this one.");
    }

    private static DatabaseTreeView read(Path database, @Nullable String wayOut) throws IOException, RefusedException {
        if (!Files.isReadable(database)) {
            throw new IOException(database + " does not exist or is not readable");
        }
        refuseHalfRestored(database);
        Path directory = Files.createTempDirectory(
                "quorate-fs", PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        Path copy = directory.resolve("config.db");
        List<String> lines = new ArrayList<>();
        try {
            copy(database, copy);
            WalBackedDatabase.Settings settings = WalBackedDatabase.Settings.DEFAULT;
            try (WalBackedDatabase opened =
                    WalBackedDatabase.open(copy, settings, (domain, level, text) -> lines.add(text))) {
                if (opened.isEmpty()) {
                    throw new RefusedException(
                            Errno.ENOENT.number(), database + " is empty: nothing was ever stored in it");
                }
                Tree tree = opened.loadTree(new Stamp(0, 0, 0));
                return new DatabaseTreeView(tree, FileVersionReader.read(copy));
            }
        } catch (DatabaseException e) {
            // An error caused by this command's own memory or disk says nothing about the file.
            String reason = database + (e.isDamage() ? " is damaged: " : " cannot be read: ") + e.getMessage()
                    + "\nTo fix: " + (wayOut == null || !e.isDamage() ? e.fix() : wayOut)
                    + (lines.size() > 2 ? "\n" + String.join("\n", lines) : "");
            Path real = database.toAbsolutePath().getParent();
            throw new RefusedException(
                    Errno.EIO.number(),
                    reason.replace(copy.toString(), database.toString())
                            .replace(directory.toString(), String.valueOf(real)));
        } finally {
            remove(directory);
        }
    }

    private static void refuseHalfRestored(Path database) throws RefusedException {
        try {
            InterruptedRestore.check(database);
        } catch (DatabaseException e) {
            throw new RefusedException(Errno.EIO.number(), e.getMessage() + "\nTo fix: " + e.fix());
        }
    }

    private static void copy(Path database, Path copy) throws IOException {
        for (String suffix : SUFFIXES) {
            Path part = Path.of(database + suffix);
            if (Files.exists(part)) {
                Path _ = Files.copy(part, Path.of(copy + suffix));
            }
        }
        Path journal = WalBackedDatabase.walDirectoryOf(database);
        if (Files.isDirectory(journal)) {
            Path target = Files.createDirectory(WalBackedDatabase.walDirectoryOf(copy));
            try (Stream<Path> segments = Files.list(journal)) {
                for (Path each : segments.toList()) {
                    Path _ = Files.copy(each, target.resolve(each.getFileName()));
                }
            }
        }
    }

    private static void remove(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path each : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(each);
            }
        }
    }

    /**
     * Returns the same tree with a version above both the given version and its own.
     *
     * @param version unsigned
     * @param mtime the root's mtime, in seconds since 1970
     */
    DatabaseTreeView withVersionAbove(long version, int mtime) throws RefusedException {
        long own = tree.root().version();
        return copyAt((Long.compareUnsigned(version, own) > 0 ? version : own) + 1, mtime);
    }

    /** Returns the same tree with this ID. The result does not depend on the time, so it is equal on all nodes that restore a backup. */
    DatabaseTreeView with(ClusterId id) throws RefusedException {
        DatabaseTreeView copy = copyAt(tree.root().version(), tree.root().mtime());
        return id.writeTo(copy.tree, new Stamp(0, tree.root().mtime(), 0)) ? copy : this;
    }

    private DatabaseTreeView copyAt(long version, int mtime) throws RefusedException {
        List<Row> rows = new ArrayList<>();
        for (Entry entry : tree.entries()) {
            boolean root = entry.inode() == Entry.ROOT_INODE;
            rows.add(new Row(
                    entry.inode(),
                    entry.parent(),
                    root ? version : entry.version(),
                    root ? 0 : entry.writer(),
                    root ? mtime : entry.mtime(),
                    entry.type().number(),
                    root ? VERSION_ROW.getBytes(UTF_8) : entry.name().bytes(),
                    entry.hasData() ? entry.content() : null));
        }
        try {
            return new DatabaseTreeView(Tree.load(rows, TreeStore.NONE, LogSink.NONE, new Stamp(0, mtime, 0)), history);
        } catch (DamagedTreeException | StoreException impossible) {
            throw new RefusedException(Errno.EIO.number(), String.valueOf(impossible.getMessage()));
        }
    }

    private Entry entry(String path) throws RefusedException {
        Entry found = tree.find(TreePath.of(path));
        if (found == null) {
            throw new RefusedException(Errno.ENOENT.number(), "'" + path + "': no such file or directory");
        }
        return found;
    }

    @Override
    public List<Listing.Line> list(String path) throws RefusedException {
        return Listing.of(tree, TreePath.of(path), entry(path));
    }

    @Override
    public List<Listing.Line> tree(String path) throws RefusedException {
        return Listing.below(tree, TreePath.of(path), entry(path));
    }

    @Override
    public byte[] read(String path) throws RefusedException {
        Entry found = entry(path);
        if (found.isDirectory()) {
            throw new RefusedException(Errno.EISDIR.number(), "'" + path + "': is a directory");
        }
        return found.content();
    }

    @Override
    public List<PathHistory.Version> history(String path) {
        return history.versions(TreePath.of(path), Optional.ofNullable(tree.find(TreePath.of(path))));
    }

    @Override
    public byte[] content(String path, long version) throws RefusedException {
        Optional<Entry> now = Optional.ofNullable(tree.find(TreePath.of(path)));
        return switch (history.content(TreePath.of(path), version, now, tree::byInode)) {
            case FileVersionReader.Content(byte[] content) -> content;
            case FileVersionReader.Nothing(String reason) -> throw new RefusedException(Errno.ENOENT.number(), reason);
        };
    }

    @Override
    public TreeReport report() {
        Usage usage = tree.usage();
        return new TreeReport(
                true,
                tree.root().version(),
                usage.entries(),
                usage.bytes(),
                tree.checksum().hex());
    }

    @Override
    public TreeSnapshot snapshot() {
        return new TreeSnapshot(report(), tree.entries());
    }

    @Override
    public boolean isRunning() {
        return false;
    }

    @Override
    public void close() {
        // The copy has already been deleted.
    }
}
