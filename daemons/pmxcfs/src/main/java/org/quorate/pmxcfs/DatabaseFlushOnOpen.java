package org.quorate.pmxcfs;

import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.pmxcfs.files.ServiceStoppedException;
import org.quorate.pmxcfs.owner.FileSystemThread;
import org.quorate.pmxcfs.owner.UninterruptibleJoin;
import org.quorate.pmxcfs.store.WalBackedDatabase;
import org.quorate.posix.PosixException;
import org.quorate.posix.file.FileOpenInterceptor;

/**
 * Flushes the database for programs that read {@code config.db} directly, for example to back it up. A program that
 * opens the file waits until it has all changes. If the kernel does not let this process delay opens, the database gets
 * the changes some seconds later, as usual.
 */
final class DatabaseFlushOnOpen implements AutoCloseable {
    /** The longest time that a reader waits. If the disk hangs, the reader then gets the database as it is. */
    private static final long PATIENCE_SECONDS = 2;

    private final FileOpenInterceptor gate;
    private final FileSystemThread owner;
    private final WalBackedDatabase database;
    private final LogSink log;
    private final Thread thread;

    private DatabaseFlushOnOpen(
            FileOpenInterceptor gate, FileSystemThread owner, WalBackedDatabase database, LogSink log) {
        this.gate = gate;
        this.owner = owner;
        this.database = database;
        this.log = log;
        this.thread = Thread.ofPlatform().daemon().name("database readers").unstarted(this::run);
    }

    /** Starts watching for readers. Returns null if that is unnecessary or not permitted. */
    static @Nullable DatabaseFlushOnOpen start(
            Path file, FileSystemThread owner, WalBackedDatabase database, LogSink log) {
        if (!database.mayLag()) {
            return null;
        }
        try {
            DatabaseFlushOnOpen readers =
                    new DatabaseFlushOnOpen(FileOpenInterceptor.before(file), owner, database, log);
            readers.thread.start();
            return readers;
        } catch (PosixException e) {
            log.log(
                    Domain.DATABASE,
                    Level.DEBUG,
                    "programs that open " + file + " may miss the latest changes: " + e.getMessage());
            return null;
        }
    }

    private void run() {
        try {
            for (FileOpenInterceptor.PendingOpen pendingOpen = gate.next();
                    pendingOpen != null;
                    pendingOpen = gate.next()) {
                if (pendingOpen.process() != ProcessHandle.current().pid()) {
                    prepare();
                }
                pendingOpen.admit();
                // Closing the descriptor releases SQLite's locks on the file.
                database.betweenTransactions(pendingOpen::close);
            }
        } catch (PosixException e) {
            log.log(
                    Domain.DATABASE,
                    Level.WARNING,
                    "programs that open the database may miss the latest changes: " + e.getMessage());
        } catch (InterruptedException over) {
            Thread.currentThread().interrupt();
        } finally {
            gate.close();
        }
    }

    private void prepare() throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        // The first flush may be one that began before the latest changes.
        if (awaitFlush(deadline)) {
            boolean _ = awaitFlush(deadline);
        }
    }

    private boolean awaitFlush(long deadlineNanos) throws InterruptedException {
        CountDownLatch isReady = new CountDownLatch(1);
        try {
            owner.execute(() -> database.prepareForReader().thenRun(isReady::countDown));
        } catch (ServiceStoppedException ended) {
            return false; // The database is being closed, or will not change any more.
        }
        return isReady.await(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    }

    /** Stops delaying readers. It must be called before the owner thread ends. */
    @Override
    public void close() {
        gate.stop();
        UninterruptibleJoin.await(thread);
    }
}
