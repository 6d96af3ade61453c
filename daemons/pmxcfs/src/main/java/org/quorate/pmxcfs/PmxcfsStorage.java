package org.quorate.pmxcfs;

import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.commit.BackgroundSync;
import org.quorate.clusterfs.commit.CommitLog;
import org.quorate.clusterfs.commit.CommitLogState;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.tree.ConflictArchive;
import org.quorate.clusterfs.tree.StoreException;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.host.DiskStallDetector;
import org.quorate.pmxcfs.owner.WallClock;
import org.quorate.pmxcfs.store.CommitLogFile;
import org.quorate.pmxcfs.store.ConflictFiles;
import org.quorate.pmxcfs.store.DatabaseException;
import org.quorate.pmxcfs.store.WalBackedDatabase;

/** Holds the database, the commit log's file, and the threads that wait for their disk in place of the owner thread. */
final class PmxcfsStorage implements AutoCloseable {
    private final Path file;
    private final WalBackedDatabase database;
    private final CommitLogFile commitFile;
    private final DiskStallDetector stalls;
    private final WalSyncThread sync;
    private final LogSink log;
    private final ExecutorService flushes = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("database flush").factory());

    private PmxcfsStorage(Path file, WalBackedDatabase database, DiskStallDetector stalls, LogSink log) {
        this.file = file;
        this.database = database;
        this.commitFile = new CommitLogFile(file, stalls, log);
        this.stalls = stalls;
        this.log = log;
        this.sync = new WalSyncThread(
                () -> {
                    database.syncIfDue();
                    commitFile.compactIfRequested();
                },
                () -> database.sync() && commitFile.sync());
        database.flushOn(flushes);
    }

    /** Opens the database, or creates an empty one. */
    static PmxcfsStorage open(Path file, long lagSeconds, PmxcfsLogger log) throws DatabaseException {
        DiskStallDetector stalls = DiskStallDetector.start(
                log.problems(), (data, level, text) -> log.log(data, Domain.DATABASE, level, text));
        try {
            WalBackedDatabase.Settings settings = WalBackedDatabase.Settings.DEFAULT.withFlushAfter(lagSeconds);
            return new PmxcfsStorage(file, WalBackedDatabase.open(file, settings, stalls, log), stalls, log);
        } catch (DatabaseException | RuntimeException e) {
            stalls.close();
            throw e;
        }
    }

    WalBackedDatabase database() {
        return database;
    }

    BackgroundSync backgroundSync() {
        return sync;
    }

    /** Starts the periodic and the requested syncs. An internal error ends them and goes to {@code onFailure}. */
    void startSyncs(Executor owner, Consumer<Throwable> onFailure) {
        sync.startThread(owner, onFailure);
    }

    /** Reads the commit log of the loaded tree, and rewrites it now, while no other node waits for this one. */
    CommitLog openCommitLog(Tree tree, boolean isNew) throws StoreException {
        if (isNew) {
            commitFile.delete();
        }
        CommitLog commits = CommitLog.open(tree, commitFile);
        // A kill during a large takeover also leaves a tree that the write-ahead log lacks, but the commit log knows
        // it.
        if (!database.continuesLog() && commits.state().hash() == CommitLogState.UNKNOWN_HASH) {
            commits.forgetLineage();
        }
        try {
            // The commit log must not describe replayed changes that a power failure could still take away.
            boolean _ = database.sync();
            commits.ensureStored();
        } catch (StoreException e) {
            // The files stay readable on a full disk, and the next write to the log tries again.
            log.log(Domain.DATABASE, Level.WARNING, String.valueOf(e.getMessage()));
        }
        return commits;
    }

    /** Returns the archive for trees that lose a merge. Such a tree must not come back after a power failure. */
    ConflictArchive conflictArchive() {
        ConflictFiles files = new ConflictFiles(
                file, () -> Integer.toUnsignedLong(WallClock.SYSTEM.now().clock()));
        return (tree, commonVersion) -> {
            database.makeNextTakeoverDurable();
            return files.keep(tree, commonVersion);
        };
    }

    /** Flushes and closes everything. The owner thread must have ended. */
    @Override
    public void close() throws DatabaseException {
        try (stalls;
                database;
                commitFile;
                flushes) {
            sync.close();
        }
    }
}
