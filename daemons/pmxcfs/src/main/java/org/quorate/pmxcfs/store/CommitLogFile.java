package org.quorate.pmxcfs.store;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.commit.CommitLogStorage;
import org.quorate.clusterfs.tree.StoreException;
import org.quorate.posix.file.DurableFile;

/**
 * The file of the commit log, {@code changes/commit.log}. It is in the directory of the write-ahead log, so that it
 * moves along whenever a database and that directory are moved aside. Except for {@link #sync}, it is confined to one
 * thread.
 */
public final class CommitLogFile implements CommitLogStorage, AutoCloseable {
    private final Path directory;
    private final Path file;
    private final DiskOperations disk = new DiskOperations();
    private @Nullable FileChannel channel;
    private long length;
    private final AtomicBoolean isDirty = new AtomicBoolean(true);

    /** Locates the log that belongs to a database. Nothing is opened yet. */
    public CommitLogFile(Path database) {
        this.directory = WalBackedDatabase.walDirectoryOf(database);
        this.file = directory.resolve("commit.log");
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
    public void replace(byte[] content) throws StoreException {
        close();
        try {
            disk.makeDirectory(directory);
            DurableFile.discardUnfinished(file);
            DurableFile.replace(file, content, "rw-------");
            channel = disk.open(file);
            length = content.length;
        } catch (IOException e) {
            throw failure("write", e);
        }
    }

    @Override
    public void append(byte[] record, boolean isDurable) throws StoreException {
        FileChannel open = channel;
        if (open == null) {
            throw new IllegalStateException(file + " has not been written yet");
        }
        try {
            disk.write(open, record, length);
            length += record.length;
            isDirty.set(true);
            if (isDurable) {
                disk.force(open);
            }
        } catch (IOException e) {
            throw failure("write", e);
        }
    }

    /** Syncs the file if it has changed, and returns whether it is on disk. One other thread may call it. */
    public boolean sync() {
        if (!isDirty.getAndSet(false) || !Files.exists(file)) {
            return true;
        }
        try (FileChannel own = disk.open(file)) {
            disk.force(own);
            return true;
        } catch (IOException e) {
            isDirty.set(true);
            return false;
        }
    }

    @Override
    public void close() throws StoreException {
        FileChannel open = channel;
        channel = null;
        try {
            if (open != null) {
                open.close();
            }
        } catch (IOException e) {
            throw failure("close", e);
        }
    }

    private StoreException failure(String action, IOException cause) {
        return new StoreException(
                "cannot %s %s: %s (check that its disk has free space and is writable, and see the kernel log)"
                        .formatted(action, file, cause.getMessage()),
                cause);
    }
}
