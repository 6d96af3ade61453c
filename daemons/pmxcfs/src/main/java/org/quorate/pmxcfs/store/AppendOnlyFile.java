package org.quorate.pmxcfs.store;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.quorate.host.DiskStallDetector;

/**
 * The current file of a log. Any thread may append to it, sync it or replace it with a successor, and an append never
 * waits for a sync. Each record is a single write after the previous one. The remains of a failed write are truncated
 * before anything else is written.
 *
 * <p>Appends hold this object's monitor. Syncs and replacements hold {@link #syncing}, which is taken first.
 */
final class AppendOnlyFile {
    /** The offset for a {@link #replace} that carries no records over. */
    static final long NO_RECORDS = Long.MAX_VALUE;

    /** Encodes a record for its place. */
    interface Encoder {
        byte[] encode(long fileNumber, long offset, long syncedBytes);
    }

    /** Reads the bytes at {@code from}, at most up to {@code end}, as the successor needs them at {@code to}. */
    interface Copier {
        byte[] read(FileChannel source, long from, long end, long to) throws IOException;
    }

    private static final class Open {
        final long number;
        volatile FileChannel channel;
        /** The length of the complete records, including the header. */
        volatile long length;
        /** How much of that length is known to be on disk. */
        volatile long synced;
        /** Whether the file may have a partial record after that length. */
        boolean hasTail;

        boolean isNameSynced;
        /** The failure of a sync. It lasts, because the kernel reports an error only once and drops the data. */
        volatile @Nullable IOException failure;

        Open(long number, FileChannel channel, long length) {
            this.number = number;
            this.channel = channel;
            this.length = length;
        }
    }

    private final Path directory;
    private final LongFunction<Path> names;
    private final DiskOperations disk;
    private final DiskStallDetector.Watch appendWatch;
    private final DiskStallDetector.Watch syncWatch;
    private final Object syncing = new Object();
    private volatile @Nullable Open open;

    /**
     * Creates the object without opening a file.
     *
     * @param names gives the path of the file with a number; all are in one directory, and may be the same
     * @param watched the path under which a stall of the disk is reported
     */
    AppendOnlyFile(LongFunction<Path> names, Path watched, DiskOperations disk) {
        this.directory = names.apply(0).toAbsolutePath().resolveSibling("");
        this.names = names;
        this.disk = disk;
        this.appendWatch = disk.watch(watched);
        this.syncWatch = disk.watch(watched);
    }

    boolean isOpen() {
        return open != null;
    }

    long length() {
        Open file = open;
        return file == null ? 0 : file.length;
    }

    /** Returns the number of the open file, or 0 if there is none. */
    long number() {
        Open file = open;
        return file == null ? 0 : file.number;
    }

    /** Returns why the open file can never be trusted to be on disk, or null if no sync of it has failed. */
    @Nullable
    IOException syncFailure() {
        Open file = open;
        return file == null ? null : file.failure;
    }

    /** Continues an existing file at {@code end}. It counts as unsynced, since its writer may have been killed. */
    synchronized void resume(long number, long end) throws IOException {
        Open file = new Open(number, disk.open(names.apply(number)), end);
        file.hasTail = file.channel.size() > end;
        open = file;
        repair();
    }

    /** Truncates the remains of a failed write. */
    synchronized void repair() throws IOException {
        Open file = open;
        if (file != null && !file.channel.isOpen()) {
            file.channel = disk.open(names.apply(file.number));
        }
        if (file != null && file.hasTail) {
            disk.truncate(file.channel, file.length);
            file.hasTail = false;
        }
    }

    /** Appends a record atomically. A file must be open. */
    synchronized void append(Encoder encoder) throws IOException {
        Open file = open;
        if (file == null) {
            throw new IllegalStateException("no file is open in " + directory);
        }
        long offset = file.length;
        byte[] record = encoder.encode(file.number, offset, file.synced);
        appendWatch.begin();
        try {
            repair();
            file.hasTail = true;
            disk.write(file.channel, record, offset);
            file.hasTail = false;
            file.length = offset + record.length;
        } catch (IOException e) {
            try {
                repair();
            } catch (IOException later) {
                // The partial record is truncated before the next one, or at the next start.
                e.addSuppressed(later);
            }
            throw e;
        } finally {
            appendWatch.end();
        }
    }

    /** Syncs what is not on disk yet, and returns whether all records that were appended before the call now are. */
    boolean sync() {
        synchronized (syncing) {
            Open file = open;
            if (file == null || file.failure != null) {
                return false;
            }
            syncWatch.begin();
            try {
                force(file);
                if (!file.isNameSynced) {
                    disk.forceNames(directory);
                    disk.forceNames(directory.resolveSibling(""));
                    file.isNameSynced = true;
                }
                return true;
            } catch (ClosedChannelException interrupted) {
                // The next append opens the file again.
                return false;
            } catch (IOException e) {
                file.failure = e;
                return false;
            } finally {
                syncWatch.end();
            }
        }
    }

    private void force(Open file) throws IOException {
        long length = file.length;
        if (file.synced < length) {
            disk.force(file.channel);
            file.synced = length;
        }
    }

    /**
     * Continues in a new file, which begins with {@code head} and then has the open file's records from the offset
     * {@code cut} on. The new file gets its name only when it has all those records, and has on disk all that a sync
     * has covered, so a kill or a power failure finds a complete file. The next {@link #sync} covers the name.
     *
     * @throws IOException if the open file remains in use
     */
    void replace(long number, byte[] head, long cut, Copier copier) throws IOException {
        synchronized (syncing) {
            Open old = open;
            syncWatch.begin();
            try {
                switchTo(number, head, cut, copier);
                if (old != null) {
                    release(old);
                }
            } finally {
                syncWatch.end();
            }
        }
    }

    private void switchTo(long number, byte[] head, long cut, Copier copier) throws IOException {
        Path temporary = Path.of(names.apply(number) + ".unfinished");
        disk.makeDirectory(directory);
        disk.delete(temporary);
        Open next = new Open(number, disk.open(temporary), head.length);
        try {
            disk.write(next.channel, head, 0);
            long copied = copy(cut, next, copier);
            force(next);
            // Appends then wait only for the few records that arrive during this second pass.
            copied = copy(copied, next, copier);
            synchronized (this) {
                long _ = copy(copied, next, copier);
                disk.rename(temporary, names.apply(number));
                open = next;
            }
        } catch (IOException e) {
            try (FileChannel _ = next.channel) {
                disk.delete(temporary);
            } catch (IOException left) {
                // The next attempt deletes the file.
                e.addSuppressed(left);
            }
            throw e;
        }
    }

    /** Copies the records from {@code start} to the present end, and returns the offset that follows them. */
    private long copy(long start, Open next, Copier copier) throws IOException {
        Open file = open;
        long end = length();
        long from = start;
        while (file != null && from < end) {
            long to = next.length;
            byte[] bytes = copier.read(file.channel, from, end, to);
            disk.write(next.channel, bytes, to);
            next.length = to + bytes.length;
            from += bytes.length;
        }
        return from;
    }

    private static void release(Open file) {
        try {
            file.channel.close();
        } catch (IOException unsyncedDataLost) {
            // The descriptor is free regardless, and only a sync tells callers that data is on disk.
        }
    }

    /** Closes the file without syncing it. */
    void close() {
        synchronized (syncing) {
            synchronized (this) {
                Open file = open;
                open = null;
                if (file != null) {
                    release(file);
                }
            }
        }
    }
}
