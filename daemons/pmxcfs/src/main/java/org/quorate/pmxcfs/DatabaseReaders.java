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
import org.quorate.pmxcfs.owner.ThreadEnd;
import org.quorate.pmxcfs.store.JournaledDatabase;
import org.quorate.posix.PosixException;
import org.quorate.posix.file.OpenGate;

/**
 * Programs that read {@code config.db} themselves, to back it up for example: whoever opens it waits until it has all changes. Where the
 * kernel lets this process hold nobody up, the data base has them some seconds later, as ever.
 */
final class DatabaseReaders implements AutoCloseable {
    /** For a disk that hangs: then a reader gets what there is. */
    private static final long PATIENCE_SECONDS = 2;

    private final OpenGate gate;
    private final FileSystemThread owner;
    private final JournaledDatabase database;
    private final LogSink log;
    private final Thread thread;

    private DatabaseReaders(OpenGate gate, FileSystemThread owner, JournaledDatabase database, LogSink log) {
        this.gate = gate;
        this.owner = owner;
        this.database = database;
        this.log = log;
        this.thread =
                Thread.ofPlatform().daemon().name("readers of the data base").unstarted(this::run);
    }

    /** Begins; null if there is no need, or no right to. */
    static @Nullable DatabaseReaders start(Path file, FileSystemThread owner, JournaledDatabase database, LogSink log) {
        if (!database.mayLag()) {
            return null;
        }
        try {
            DatabaseReaders readers = new DatabaseReaders(OpenGate.before(file), owner, database, log);
            readers.thread.start();
            return readers;
        } catch (PosixException e) {
            log.log(Domain.DATABASE, Level.DEBUG, "who opens " + file + " may miss some seconds: " + e.getMessage());
            return null;
        }
    }

    private void run() {
        try {
            for (OpenGate.Visitor visitor = gate.next(); visitor != null; visitor = gate.next()) {
                if (visitor.process() != ProcessHandle.current().pid()) {
                    prepare();
                }
                visitor.admit();
                giveBack(visitor);
            }
        } catch (PosixException e) {
            log.log(Domain.DATABASE, Level.WARNING, "who opens the data base may miss some seconds: " + e.getMessage());
        } catch (InterruptedException over) {
            Thread.currentThread().interrupt();
        } finally {
            gate.close();
        }
    }

    private void prepare() throws InterruptedException {
        CountDownLatch isReady = new CountDownLatch(1);
        try {
            owner.execute(() -> {
                database.prepareForReader();
                isReady.countDown();
            });
        } catch (ServiceStoppedException ended) {
            return; // the data base is being closed, or stays as it is
        }
        boolean _ = isReady.await(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }

    /** By the owner's thread, so not within a transaction: SQLite's locks on the file go with the descriptor. */
    private void giveBack(OpenGate.Visitor visitor) {
        try {
            owner.execute(visitor::close);
        } catch (ServiceStoppedException ended) {
            visitor.close();
        }
    }

    /** Lets everybody in. Before the owner's thread ends. */
    @Override
    public void close() {
        gate.stop();
        ThreadEnd.await(thread);
    }
}
