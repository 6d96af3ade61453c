package org.quorate.pmxcfs.store;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.journal.TreeVersion;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.StoreException;
import org.quorate.host.DiskStallDetector;
import org.quorate.host.ServiceProblem;

/**
 * Does the part of a flush that waits for the disk: the transaction, the flush marker and the change of segment. Any
 * thread may call it, while the owner thread goes on appending to the write-ahead log.
 */
final class DatabaseFlusher {
    /**
     * The work of one flush.
     *
     * @param rows what the database lacks, or null if it lacks nothing
     * @param tree the version that the database has afterwards
     * @param offset the length of the log's segment at that version
     * @param isMarked whether the log gets a flush marker
     * @param rolls whether a new segment begins at that version
     */
    record Job(@Nullable Change rows, TreeVersion tree, long offset, boolean isMarked, boolean rolls) {}

    /** How a job has ended. If it is flushed and has failed nevertheless, no new segment has begun. */
    record Outcome(boolean isFlushed, @Nullable StoreException failure) {}

    /** A larger transaction may take seconds on a healthy disk, so it is not reported as a stall. */
    private static final long MOST_WATCHED_BYTES = 8 << 20;

    private final Path file;
    private final SqliteTreeDatabase database;
    private final WalWriter journal;
    private final DiskOperations disk;
    private final DiskStallDetector.Watch watch;
    private final long historyBytes;
    private final LogSink log;

    /** The version of the tree at the last flush. */
    private TreeVersion stored = TreeVersion.NONE;

    private boolean isReplaced;

    DatabaseFlusher(
            Path file,
            SqliteTreeDatabase database,
            WalWriter journal,
            DiskOperations disk,
            long historyBytes,
            LogSink log) {
        this.file = file;
        this.database = database;
        this.journal = journal;
        this.disk = disk;
        this.watch = disk.watch(file);
        this.historyBytes = historyBytes;
        this.log = log;
    }

    /** Notes the version of a database that has just been loaded. */
    synchronized void loaded() throws DatabaseException {
        stored = database.version();
    }

    synchronized Outcome run(Job job) {
        boolean isFlushed = false;
        try {
            if (job.rows() != null) {
                flush(job, job.rows());
            }
            isFlushed = true;
            if (job.rolls()) {
                roll(job.tree(), job.offset());
            }
            return new Outcome(true, null);
        } catch (StoreException e) {
            return new Outcome(isFlushed, e);
        }
    }

    private void flush(Job job, Change rows) throws StoreException {
        if (job.isMarked()) {
            // After a power failure, a database that is ahead of the log would look like another program's. If the log
            // cannot be synced, the database is needed all the more.
            boolean _ = journal.sync();
        }
        commit(rows, job.tree());
        if (job.isMarked()) {
            mark(job.tree(), job.offset());
        }
    }

    /** Writes the rows in one transaction, unless the database has been replaced. */
    synchronized void commit(Change rows, TreeVersion tree) throws StoreException {
        if (rows.written().stream().mapToLong(Entry::memory).sum() <= MOST_WATCHED_BYTES) {
            watch.begin();
        }
        try {
            if (!isReplaced()) {
                disk.commit(database, rows);
                stored = tree;
            }
        } finally {
            watch.end();
        }
    }

    /**
     * Appends a flush marker, so that an older database put in place of this one is not mistaken for one that needs a
     * replay.
     */
    synchronized void mark(TreeVersion tree, long offset) throws StoreException {
        if (isReplaced || !journal.isOpen()) {
            return;
        }
        // The flush marker must not reach the disk before the flushed data.
        database.checkpoint();
        try {
            journal.markFlush(tree, offset);
        } catch (StoreException e) {
            log.log(Domain.DATABASE, Level.WARNING, String.valueOf(e.getMessage()));
        }
    }

    /** Begins a new segment at the database's version, which the current segment reached at {@code offset}. */
    private void roll(TreeVersion tree, long offset) throws StoreException {
        database.checkpoint();
        journal.begin(tree, offset);
        try {
            journal.dropOldest(historyBytes);
        } catch (IOException e) {
            log.log(
                    Domain.DATABASE,
                    Level.WARNING,
                    "cannot delete old segments in %s: %s"
                            .formatted(WalSegmentDirectory.beside(file).directory(), e.getMessage()));
        }
    }

    /** Runs an action while no transaction is open. */
    synchronized void runExclusively(Runnable action) {
        action.run();
    }

    /**
     * Returns whether the database file was replaced while it was in use. The operator wants the new file from the next
     * start on, and writing later changes into it would produce a tree that never existed.
     */
    private boolean isReplaced() throws StoreException {
        if (!isReplaced && !(database.isInItsPlace() && present().equals(stored))) {
            isReplaced = true;
            database.leaveAsItIs();
            log.problemBegan(ServiceProblem.DATABASE_REPLACED, file + " was replaced or removed while it was in use");
            log.log(
                    Domain.DATABASE,
                    Level.CRIT,
                    ("%s was replaced or removed while it was in use, at version %s. The new file is left unchanged and is used from"
                                    + " the next start on (to keep the current files instead: run 'quorate fs backup FILE' now, and"
                                    + " 'quorate fs restore FILE' after this process has exited)")
                            .formatted(file, stored));
        }
        return isReplaced;
    }

    private TreeVersion present() throws StoreException {
        try {
            return database.version();
        } catch (DatabaseException e) {
            throw new StoreException(String.valueOf(e.getMessage()), e);
        }
    }
}
