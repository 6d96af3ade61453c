package org.quorate.pmxcfs.store;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Checksum;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.EntryType;
import org.quorate.clusterfs.tree.StoreException;
import org.quorate.posix.file.DurableFile;

/** Writes a tree into a separate database in the format of {@code config.db}. */
public final class DatabaseCopyWriter {
    private DatabaseCopyWriter() {}

    /**
     * Creates or replaces a file atomically, with mode 0600. The database is written under a temporary name that starts with a dot
     * and the file's name, synced, read back, and then renamed.
     *
     * @param entries all entries of the tree, ascending by inode, so that the root is the first
     * @param checksum the {@link org.quorate.clusterfs.tree.Tree#checksum} of these entries
     * @throws IOException if the file cannot be written, or reads back with another checksum; no temporary file is left
     */
    public static void write(List<Entry> entries, Checksum checksum, Path file) throws IOException {
        Path target = file.toAbsolutePath();
        Path directory = target.getParent();
        if (directory == null || !Files.isDirectory(directory)) {
            throw new IOException(directory + " is not a directory");
        }
        Path temporary = Files.createTempFile(
                directory,
                "." + target.getFileName() + ".",
                ".new",
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        try {
            fill(entries, temporary);
            verify(checksum, temporary);
            Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            DurableFile.syncDirectory(directory);
        } finally {
            delete(temporary);
        }
    }

    /** Deletes a database and the files that SQLite may have left next to it. */
    static void delete(Path database) throws IOException {
        for (String suffix : List.of("", "-wal", "-shm", "-journal")) {
            Files.deleteIfExists(Path.of(database + suffix));
        }
    }

    private static void fill(List<Entry> entries, Path file) throws IOException {
        try (SqliteTreeDatabase database = SqliteTreeDatabase.open(file)) {
            List<Entry> belowRoot = entries.subList(1, entries.size());
            database.commit(new Change(List.of(), belowRoot, entries.getFirst(), EntryType.FILE));
        } catch (DatabaseException | StoreException e) {
            throw new IOException(file + " cannot be written: " + e.getMessage(), e);
        }
        // SQLite reports no error if the checkpoint at close fails on a full disk. The rows are then still in the
        // write-ahead log,
        // where reading back would find them, but the rename would leave them behind.
        if (Files.exists(Path.of(file + "-wal"))) {
            throw new IOException(file + " cannot be written: SQLite could not checkpoint it; is the disk full?");
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
    }

    /** Reads row by row, because a second tree may not fit into memory. */
    private static void verify(Checksum expected, Path file) throws IOException {
        Checksum read;
        try (SqliteTreeDatabase written = SqliteTreeDatabase.open(file)) {
            read = written.checksum();
        } catch (DatabaseException e) {
            throw new IOException("the copy cannot be read back and was deleted: " + e.getMessage(), e);
        }
        if (!read.equals(expected)) {
            throw new IOException("the copy's checksum (" + read + ") differs from that of the source (" + expected
                    + "), so the copy was deleted: check the disk for errors");
        }
    }
}
