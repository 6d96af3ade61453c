package org.quorate.pmxcfs.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.commit.CommitLogStorage;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.tree.StoreException;
import org.quorate.host.DiskStallDetector;

/**
 * The file of the commit log, {@code changes/commit.log}. It is in the directory of the write-ahead log, so that it
 * moves along whenever a database and that directory are moved aside. One thread writes it, and
 * another may call {@link #sync} and {@link #compactIfRequested}.
 */
public final class CommitLogFile implements CommitLogStorage, AutoCloseable {
    /** A file of this length is compacted at once, because the next start has to read it into memory. */
    private static final long MOST_BYTES = 32 << 20;

    private static final int COPY_BYTES = 64 << 10;

    /** A content that stands for the first {@code length} bytes of the file with this number. */
    private record Compaction(byte[] content, long fileNumber, long length) {}

    private final Path file;
    private final DiskOperations disk;
    private final AppendOnlyFile records;
    private final LogSink log;
    private final AtomicReference<@Nullable Compaction> requested = new AtomicReference<>();

    /** Locates the log that belongs to a database. Nothing is opened yet. */
    public CommitLogFile(Path database, DiskStallDetector stalls, LogSink log) {
        this(database, new DiskOperations(stalls), log);
    }

    CommitLogFile(Path database, DiskOperations disk, LogSink log) {
        this.file = WalBackedDatabase.walDirectoryOf(database).resolve("commit.log");
        this.disk = disk;
        this.records = new AppendOnlyFile(_ -> file, file, disk);
        this.log = log;
    }

    /** Removes the log of a database that no longer exists. */
    public void delete() throws StoreException {
        try {
            disk.delete(file);
        } catch (IOException e) {
            throw failure("remove", e);
        }
    }

    @Override
    public byte[] read() throws StoreException {
        try {
            return Files.readAllBytes(file);
        } catch (NoSuchFileException none) {
            return new byte[0];
        } catch (IOException e) {
            throw failure("read", e);
        }
    }

    @Override
    public synchronized void replace(byte[] content) throws StoreException {
        rewrite(content, AppendOnlyFile.NO_RECORDS);
    }

    private void rewrite(byte[] content, long cut) throws StoreException {
        try {
            records.replace(
                    records.number() + 1,
                    content,
                    cut,
                    (source, from, end, _) -> disk.read(source, from, (int) Math.min(end - from, COPY_BYTES)));
        } catch (IOException e) {
            throw failure("write", e);
        }
        requireSync();
    }

    @Override
    public void compact(byte[] content) throws StoreException {
        // The number is read first, so that a request is discarded if its length may be that of another file.
        Compaction compaction = new Compaction(content, records.number(), records.length());
        if (compaction.length() >= MOST_BYTES) {
            replace(content);
        } else {
            requested.set(compaction);
        }
    }

    /** Carries out the latest {@link #compact}. If that fails, the long file remains in use. */
    public synchronized void compactIfRequested() {
        Compaction compaction = requested.getAndSet(null);
        // The sync would report records that the kernel has dropped, and which therefore must not be copied.
        if (compaction != null && compaction.fileNumber() == records.number() && records.sync()) {
            try {
                rewrite(compaction.content(), compaction.length());
            } catch (StoreException e) {
                log.log(Domain.DATABASE, Level.WARNING, String.valueOf(e.getMessage()));
            }
        }
    }

    /** {@inheritDoc} After a failed sync it fails too, which makes the caller replace the file. */
    @Override
    public void append(byte[] record, boolean isDurable) throws StoreException {
        try {
            records.append((_, _, _) -> record);
        } catch (IOException e) {
            throw failure("write", e);
        }
        if (isDurable || records.syncFailure() != null) {
            requireSync();
        }
    }

    private void requireSync() throws StoreException {
        if (!records.sync()) {
            throw failure(
                    "write",
                    Objects.requireNonNullElseGet(
                            records.syncFailure(), () -> new IOException("the sync was interrupted")));
        }
    }

    /** Syncs the file if it has changed, and returns whether all that this object has written is on disk. */
    public boolean sync() {
        return !records.isOpen() || records.sync();
    }

    @Override
    public void close() {
        records.close();
    }

    private StoreException failure(String action, IOException cause) {
        return new StoreException(
                "cannot %s %s: %s (check that its disk has free space and is writable, and see the kernel log)"
                        .formatted(action, file, cause.getMessage()),
                cause);
    }
}
