package org.quorate.pmxcfs.store;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.journal.ChangeRecord;
import org.quorate.clusterfs.journal.Segment;
import org.quorate.clusterfs.journal.TreeVersion;
import org.quorate.clusterfs.tree.EntryType;
import org.quorate.clusterfs.tree.StoreException;

/**
 * Appends records to the current segment of the write-ahead log, and manages the earlier segments. The owner thread
 * appends changes, while one other thread at a time may mark a flush or begin a segment, and any thread may sync.
 */
final class WalWriter implements AutoCloseable {
    /** The minimum free space, in bytes, that is required before changes are accepted again after a full disk. */
    private static final int ROOM = 64 * 1024;

    private final WalSegmentDirectory files;
    private final DiskOperations disk;
    private final AppendOnlyFile segment;

    /** Whether a record was appended that must not wait long for a sync. */
    private final AtomicBoolean isSyncDue = new AtomicBoolean();

    // These two describe the root after the last record, and are guarded by this object's monitor.
    private TreeVersion tree = TreeVersion.NONE;
    private EntryType rootType = EntryType.FILE;

    private volatile int lastRecordBytes;

    WalWriter(WalSegmentDirectory files, DiskOperations disk) {
        this.files = files;
        this.disk = disk;
        this.segment = new AppendOnlyFile(files::file, files.directory(), disk);
    }

    boolean isOpen() {
        return segment.isOpen();
    }

    long length() {
        return segment.length();
    }

    /**
     * Begins a new segment at a version that the database has. The records after that version are moved into it, so
     * that a replay needs only the newest segment.
     *
     * @param cut the length of the current segment at that version, or 0 if none is open
     */
    void begin(TreeVersion base, long cut) throws StoreException {
        Path file = files.file(1);
        long previous = segment.number();
        try {
            List<Path> before = files.list();
            long number = Math.max(previous, before.isEmpty() ? 0 : WalSegmentDirectory.number(before.getLast())) + 1;
            file = files.file(number);
            segment.replace(
                    number, Segment.header(number, base, Math.toIntExact(cut)), cut, (source, from, end, to) -> {
                        byte[] record = readRecord(source, previous, from, end);
                        Segment.relocate(record, number, to);
                        return record;
                    });
            if (!segment.sync()) {
                throw new IOException("it cannot be synced", segment.syncFailure());
            }
            dropMovedRecords(files.file(previous), cut);
        } catch (IOException e) {
            throw failure("create", file, e);
        }
    }

    private byte[] readRecord(FileChannel source, long number, long offset, long end) throws IOException {
        long length = Segment.recordLength(disk.read(source, offset, Segment.RECORD_HEAD));
        byte[] record = disk.read(source, offset, (int) Math.min(length, end - offset));
        if (!Segment.isIntact(record, number, offset)) {
            throw new IOException("the previous segment is damaged at byte " + offset);
        }
        return record;
    }

    private void dropMovedRecords(Path previous, long cut) throws IOException {
        if (Files.exists(previous)) {
            try (FileChannel channel = disk.open(previous)) {
                disk.truncate(channel, cut);
            }
        }
    }

    /** Resumes a segment at {@code end}, where the version row has the given type, and truncates the rest. */
    synchronized void resume(long number, long end, EntryType type) throws StoreException {
        rootType = type;
        requestSync();
        try {
            segment.resume(number, end);
        } catch (IOException e) {
            throw failure("open", files.file(number), e);
        }
    }

    /** Appends a record atomically. */
    synchronized void append(ChangeRecord change) throws StoreException {
        try {
            segment.append((number, offset, synced) -> {
                byte[] record = Segment.record(number, offset, synced, change);
                lastRecordBytes = record.length;
                return record;
            });
        } catch (IOException e) {
            throw failure("write", files.file(segment.number()), e);
        }
        tree = change.tree();
        rootType = change.rootType();
    }

    /** Records that the database has the version which the segment reached at {@code offset}. */
    synchronized void markFlush(TreeVersion stored, long offset) throws StoreException {
        append(
                offset == length()
                        ? ChangeRecord.flushed(stored, rootType)
                        : ChangeRecord.flushedLate(tree, rootType, stored));
        requestSync();
    }

    /** Checks whether there is now space for the change that could not be written. */
    void probe() throws StoreException {
        Path probe = files.directory().resolve("probe");
        try {
            segment.repair();
            disk.makeDirectory(files.directory());
            try (FileChannel channel = disk.open(probe)) {
                disk.write(channel, new byte[Math.max(ROOM, lastRecordBytes)], 0);
                disk.force(channel);
            } finally {
                disk.delete(probe);
            }
        } catch (IOException e) {
            throw failure("write", probe, e);
        }
    }

    /** Syncs everything written so far, and returns whether it is on disk. */
    boolean sync() {
        isSyncDue.set(false);
        return segment.sync();
    }

    /** Makes the next {@link #syncIfRequested} sync. */
    void requestSync() {
        isSyncDue.set(true);
    }

    void syncIfRequested() {
        if (isSyncDue.get()) {
            boolean _ = sync();
        }
    }

    /** Returns why the current segment may never be on disk, or null if no sync of it has failed. */
    @Nullable
    String syncFailure() {
        IOException cause = segment.syncFailure();
        return cause == null
                ? null
                : failure("write", files.file(segment.number()), cause).getMessage();
    }

    /** Deletes the oldest segments that exceed a total of {@code most} bytes, but never the current one. */
    void dropOldest(long most) throws IOException {
        List<Path> all = files.list();
        long bytes = 0;
        for (int i = all.size() - 1; i >= 0; i--) {
            bytes += Files.size(all.get(i));
            if (bytes > most && i < all.size() - 1) {
                disk.delete(all.get(i));
            }
        }
    }

    @Override
    public void close() {
        // The database is flushed first and reports a failing disk, so only earlier file versions depend on this sync.
        boolean _ = sync();
        segment.close();
    }

    private static StoreException failure(String verb, Path file, IOException cause) {
        String given = cause instanceof FileSystemException named && named.getReason() != null
                ? named.getReason()
                : cause.getMessage();
        String reason = given == null ? cause.getClass().getSimpleName() : given;
        return new StoreException("cannot %s %s: %s (%s)".formatted(verb, file, reason, fix(reason)), cause);
    }

    private static String fix(String reason) {
        if (reason.contains("space") || reason.contains("quota")) {
            return "free up space on that disk";
        }
        return reason.contains("Read-only")
                ? "check the kernel log for why the disk became read-only, then remount it read-write"
                : "check the kernel log for disk errors";
    }
}
