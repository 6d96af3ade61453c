package org.quorate.pmxcfs.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.pmxcfs.control.RefusedException;
import org.quorate.pmxcfs.store.InterruptedRestore;
import org.quorate.pmxcfs.store.WalBackedDatabase;
import org.quorate.posix.PosixException;
import org.quorate.posix.file.ExclusiveFileLock;

/**
 * The directory in which pmxcfs or Quorate keeps its database.
 *
 * @param database the database in that directory
 */
record PmxcfsStateDirectory(Path database) {
    static final String DATABASE = "config.db";

    static PmxcfsStateDirectory of(Path database) {
        return new PmxcfsStateDirectory(database.toAbsolutePath());
    }

    Path lockFile() {
        return database.resolveSibling(".pmxcfs.lockfile");
    }

    /** Takes the lock that keeps any pmxcfs from starting. Returns null if one is running. */
    @Nullable
    ExclusiveFileLock lock() throws RefusedException {
        ExclusiveFileLock lock;
        try {
            lock = ExclusiveFileLock.open(lockFile());
        } catch (PosixException e) {
            throw new RefusedException(
                    e.errno(),
                    lockFile() + " cannot be opened: " + e.errnoText() + "; is this pmxcfs's state directory?");
        }
        int error = lock.tryLock();
        if (error != 0) {
            lock.close();
            return null;
        }
        return lock;
    }

    /** Returns whether there is a database to save before a restore. */
    boolean hasDatabase() {
        return Files.exists(database);
    }

    /**
     * Returns the path of the new database until {@link #replace}. While that file exists, Quorate's pmxcfs refuses to
     * start.
     */
    Path fresh() {
        return InterruptedRestore.fileOf(database);
    }

    /**
     * Replaces the current database with the new one, and keeps the old one. The caller must hold the lock. The old
     * database's auxiliary files are moved first, because next to the new database they would be mistaken for its own.
     * An interruption leaves {@link #fresh} in place, and the whole restore can then be repeated.
     *
     * @param wanted the suffix for the names of the saved files; a number is added if those names are taken
     * @return the new name of the old database
     */
    Path replace(String wanted, RestoreFileOperations names) throws IOException {
        String mark = mark(wanted);
        Path kept = kept(mark);
        if (hasDatabase() && !Files.exists(kept)) {
            link(kept, names);
        }
        List<Path> parts = parts("");
        for (int i = 0; i < parts.size(); i++) {
            if (Files.exists(parts.get(i))) {
                names.move(parts.get(i), parts(mark).get(i));
            }
        }
        // The moved files must not reappear after the marker of the interrupted restore is gone.
        names.sync(directory());
        names.replace(fresh(), database);
        names.sync(directory());
        return kept;
    }

    /**
     * Links the current database to its saved name. If that fails and no attempt has moved anything yet, the database
     * stays in use.
     */
    private void link(Path kept, RestoreFileOperations names) throws IOException {
        boolean isWhole = marksOfPresent().isEmpty();
        try {
            names.link(kept, database);
        } catch (IOException | UnsupportedOperationException e) {
            if (isWhole) {
                names.delete(fresh());
            }
            throw new IOException("cannot save the current database under another name: " + e.getMessage(), e);
        }
    }

    /** Returns the suffix of an interrupted restore, so that related files stay together, or else an unused suffix. */
    private String mark(String wanted) throws IOException {
        for (String earlier : marksOfPresent()) {
            if (hasRoom(earlier)) {
                return earlier;
            }
        }
        String mark = wanted;
        for (int i = 2; Files.exists(kept(mark)) || parts(mark).stream().anyMatch(Files::exists); i++) {
            mark = wanted + "-" + i;
        }
        return mark;
    }

    /** Returns the suffixes under which the current database is already saved as a hard link. */
    private List<String> marksOfPresent() throws IOException {
        List<String> marks = new ArrayList<>();
        if (hasDatabase()) {
            String name = database.getFileName().toString();
            try (Stream<Path> all = Files.list(directory())) {
                for (Path each : all.sorted().toList()) {
                    String other = each.getFileName().toString();
                    if (other.startsWith(name + ".")
                            && Files.isRegularFile(each, LinkOption.NOFOLLOW_LINKS)
                            && Files.isSameFile(each, database)) {
                        marks.add(other.substring(name.length()));
                    }
                }
            }
        }
        return marks;
    }

    private boolean hasRoom(String mark) {
        List<Path> present = parts("");
        List<Path> kept = parts(mark);
        return IntStream.range(0, present.size())
                .noneMatch(i -> Files.exists(present.get(i)) && Files.exists(kept.get(i)));
    }

    private Path kept(String mark) {
        return Path.of(database + mark);
    }

    /** Returns the auxiliary files of the database with this suffix: SQLite's logs and Quorate's write-ahead log. */
    private List<Path> parts(String mark) {
        Path kept = kept(mark);
        return List.of(
                Path.of(kept + "-wal"),
                Path.of(kept + "-shm"),
                Path.of(kept + "-journal"),
                WalBackedDatabase.walDirectoryOf(kept));
    }

    private Path directory() {
        Path parent = database.getParent();
        return parent == null ? database : parent;
    }

    /** Returns the error to throw while another process holds the lock. */
    RefusedException isInUse() {
        return new RefusedException(
                Errno.EBUSY.number(),
                "pmxcfs is using " + database + " (it holds " + lockFile()
                        + "): stop it first, for example with 'systemctl stop pve-cluster'");
    }
}
