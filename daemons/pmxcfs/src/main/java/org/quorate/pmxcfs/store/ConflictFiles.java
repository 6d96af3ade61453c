package org.quorate.pmxcfs.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.LongSupplier;
import org.quorate.clusterfs.tree.Checksum;
import org.quorate.clusterfs.tree.ConflictArchive;
import org.quorate.clusterfs.tree.StoreException;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.posix.file.DurableFile;

/**
 * Saves each tree that loses a merge as a {@link ConflictFile}. Only the process that holds pmxcfs's lock may use it.
 */
public final class ConflictFiles implements ConflictArchive {
    /** The number of trees that are kept. When one more is on disk, the oldest is deleted. */
    public static final int LIMIT = 10;

    private final Path database;
    private final LongSupplier epochSeconds;

    /**
     * Creates the archive without touching any file.
     *
     * @param database the path of {@code config.db}
     * @param epochSeconds the wall clock, in seconds since 1970; it is only used for file names
     */
    public ConflictFiles(Path database, LongSupplier epochSeconds) {
        this.database = database.toAbsolutePath();
        this.epochSeconds = epochSeconds;
    }

    /**
     * {@inheritDoc}
     *
     * <p>If the newest file already has this tree, that file is returned. A merge that is interrupted and repeated therefore does not
     * push other trees over the limit.
     */
    @Override
    public String keep(Tree tree, long commonVersion) throws StoreException {
        try {
            deleteUnfinished();
            ConflictFile kept = store(tree, commonVersion);
            List<ConflictFile> all = ConflictFile.list(database);
            for (ConflictFile old : all.subList(0, Math.max(0, all.size() - LIMIT))) {
                old.delete();
            }
            return kept.path().toString();
        } catch (IOException e) {
            throw new StoreException("cannot save a copy of this node's files next to " + database + ": " + e, e);
        }
    }

    private ConflictFile store(Tree tree, long commonVersion) throws IOException {
        Checksum checksum = tree.checksum();
        List<ConflictFile> earlier = ConflictFile.list(database);
        if (!earlier.isEmpty() && has(earlier.getLast(), checksum)) {
            // The earlier attempt may have failed between its rename and the sync of the directory.
            DurableFile.syncDirectory(database.resolveSibling(""));
            return earlier.getLast();
        }
        int number = earlier.isEmpty() ? 1 : earlier.getLast().number() + 1;
        ConflictFile file =
                ConflictFile.of(database, number, Instant.ofEpochSecond(epochSeconds.getAsLong()), commonVersion);
        DatabaseCopyWriter.write(tree.entries(), checksum, file.path());
        return file;
    }

    private static boolean has(ConflictFile file, Checksum checksum) {
        try (SqliteTreeDatabase kept = SqliteTreeDatabase.open(file.path())) {
            return kept.checksum().equals(checksum);
        } catch (DatabaseException damaged) {
            // An unreadable file does not count as a copy of the tree, so the caller writes a new one.
            return false;
        }
    }

    /** Deletes the temporary files of a process that was killed while it wrote a copy. */
    private void deleteUnfinished() throws IOException {
        for (Path file : ConflictFile.siblings(database, "." + database.getFileName() + ConflictFile.INFIX)) {
            Files.deleteIfExists(file);
        }
    }
}
