package org.quorate.pmxcfs.store;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.journal.ChangeRecord;
import org.quorate.clusterfs.journal.Segment;
import org.quorate.clusterfs.journal.TreeVersion;
import org.quorate.clusterfs.journal.WalRecordBuilder;
import org.quorate.clusterfs.journal.WalReplay;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.message.Decoded;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.EntryType;
import org.quorate.clusterfs.tree.Row;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.StoreException;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreeStore;
import org.quorate.host.ServiceProblem;

/**
 * Stores the tree in {@code config.db} and a write-ahead log, the directory {@code changes}. A change is stored once
 * its record is in the log. The database is flushed periodically, with one transaction for all changes since the last
 * flush. At startup the changes that the database lacks are replayed. Fully flushed segments are kept up to a size
 * limit, to provide earlier file versions.
 *
 * <p>Except for {@link #sync}, the object is confined to one thread. A separate lock must exclude other processes (spec
 * 60 §1.3).
 *
 * <p>If the process is killed at any point, every stored change survives. A power failure loses only the changes after
 * the last {@link #sync}.
 */
public final class WalBackedDatabase implements TreeStore, AutoCloseable {
    /**
     * How far the database may lag, and how much of the log is kept.
     *
     * @param flushAfter the seconds from the first unflushed change to the flush, if changes keep coming; 0 to flush
     *     each change at once
     * @param segmentBytes the segment size at which the database is flushed and a new segment begins
     * @param historyBytes the total size of all segments
     */
    public record Settings(long flushAfter, long segmentBytes, long historyBytes) {
        public static final Settings DEFAULT = new Settings(60, 4 << 20, 16 << 20);

        public Settings withFlushAfter(long seconds) {
            return new Settings(seconds, segmentBytes, historyBytes);
        }
    }

    /** The multiple of the segment size to which the log may grow while the database cannot be written. */
    private static final int MOST_SEGMENT_SIZES = 16;

    /** The time that a flush waits for another program that is reading. The flush is retried later. */
    private static final int BUSY_TIMEOUT_MILLIS = 250;

    private final Path file;
    private final SqliteTreeDatabase database;
    private final WalSegmentDirectory files;
    private final WalWriter journal;
    private final DiskOperations disk;
    private final Settings settings;
    private final LogSink log;

    /** Builds the log records; null until the tree is loaded. */
    private @Nullable WalRecordBuilder walRecordBuilder;

    /** The inodes with unflushed changes. The root stands for the version row. */
    private final Set<Long> dirty = new LinkedHashSet<>();

    private final DatabaseFlushSchedule schedule;
    /** The version of the tree at the last flush. */
    private TreeVersion stored = TreeVersion.NONE;

    private boolean isReplaced;
    private EntryType rootType = EntryType.FILE;
    /** Whether data written to the current segment may not be on disk, whatever the kernel reports later. */
    private boolean hasLostTrust;

    /** Whether the last change could not be stored. */
    private boolean isFailing;

    private WalBackedDatabase(
            Path file, SqliteTreeDatabase database, DiskOperations disk, Settings settings, LogSink log) {
        this.file = file;
        this.database = database;
        this.files = WalSegmentDirectory.beside(file);
        this.disk = disk;
        this.journal = new WalWriter(files, disk);
        this.settings = settings;
        this.schedule = new DatabaseFlushSchedule(settings.flushAfter());
        this.log = log;
    }

    /**
     * Opens a database, or creates an empty one.
     *
     * @throws DatabaseException if the file is not a database, is damaged or cannot be written, or if a restore of it
     *     was interrupted
     */
    public static WalBackedDatabase open(Path file, Settings settings, LogSink log) throws DatabaseException {
        return open(file, new DiskOperations(), settings, log);
    }

    static WalBackedDatabase open(Path file, DiskOperations disk, Settings settings, LogSink log)
            throws DatabaseException {
        InterruptedRestore.check(file);
        putStrangeJournalAside(file, log);
        return new WalBackedDatabase(file, SqliteTreeDatabase.open(file), disk, settings, log);
    }

    private static void putStrangeJournalAside(Path file, LogSink log) throws DatabaseException {
        try {
            SqliteRollbackJournal.putAsideIfStrange(file)
                    .ifPresent(aside -> log.log(
                            Domain.DATABASE,
                            Level.NOTICE,
                            ("%s has replaced another database, whose unfinished transaction was still next to it; that transaction was"
                                            + " moved to %s and is not applied")
                                    .formatted(file, aside)));
        } catch (IOException e) {
            throw new DatabaseException(
                    "cannot read " + file + "-journal: " + e.getMessage(),
                    "check that " + file + " and the files next to it can be read and written by this user",
                    e);
        }
    }

    /** Returns the directory of a database's write-ahead log. */
    public static Path walDirectoryOf(Path database) {
        return WalSegmentDirectory.beside(database).directory();
    }

    private void log(Level level, String text) {
        log.log(Domain.DATABASE, level, text);
    }

    /**
     * Loads the stored tree, or creates a new one. Every change to the tree is stored here.
     *
     * @param stamp the stamp for a new tree, or for one whose version is not stored
     * @throws DatabaseException if the stored rows do not form a tree, or acknowledged changes cannot be read; the
     *     reason has been logged
     */
    public Tree loadTree(Stamp stamp) throws DatabaseException {
        Segment going = null;
        long end = 0;
        Map<Long, Row> rows = new LinkedHashMap<>();
        try {
            database.rows().forEach(row -> rows.put(row.inode(), row));
            Segment newest = newest();
            if (newest != null && rows.containsKey(Entry.ROOT_INODE)) {
                WalReplay.Done done = replay(newest, rows);
                if (done != null) {
                    going = newest;
                    end = done.end();
                    rows.clear();
                    rows.putAll(done.rows());
                    dirty.addAll(done.touched());
                    rootType = done.rootType();
                }
            }
        } catch (DatabaseException e) {
            throw SqliteTreeDatabase.refused(log, e);
        }
        Tree tree = SqliteTreeDatabase.tree(rows.values(), this, log, stamp);
        stored = database.version();
        WalRecordBuilder begun = new WalRecordBuilder(tree.entries());
        walRecordBuilder = begun;
        if (settings.flushAfter() > 0) {
            writeInPlace();
        }
        begin(begun, going, end);
        return tree;
    }

    private void writeInPlace() {
        try {
            database.writeInPlace(BUSY_TIMEOUT_MILLIS);
        } catch (DatabaseException e) {
            log(
                    Level.WARNING,
                    "%s: %s (pages are written twice until then: %s)".formatted(file, e.getMessage(), e.fix()));
        }
    }

    /** Opens the log for writing. If that fails, the tree stays readable and the first change reports the error. */
    private void begin(WalRecordBuilder begun, @Nullable Segment going, long end) {
        flushIfPossible();
        try {
            if (going == null) {
                roll();
            } else {
                begun.segmentGoesOn(going.records().stream()
                        .filter(record -> record.end() <= end)
                        .toList());
                journal.resume(going, end);
                boolean isNoted = !going.records().isEmpty()
                        && going.records().getLast().change().isFlush();
                if (dirty.isEmpty() && !isNoted) {
                    note(begun);
                }
            }
        } catch (StoreException e) {
            log(Level.CRIT, String.valueOf(e.getMessage()));
        }
    }

    /** Returns the segment with the latest changes, or null if there is none. */
    private @Nullable Segment newest() throws DatabaseException {
        try {
            List<Path> all = files.list();
            while (!all.isEmpty() && WalSegmentDirectory.isIncomplete(all.getLast())) {
                disk.delete(all.removeLast());
            }
            if (all.isEmpty()) {
                return null;
            }
            Path newest = all.getLast();
            return switch (WalSegmentDirectory.read(newest)) {
                case Decoded.Malformed<Segment>(String reason) -> throw unreadable(newest, reason);
                case Decoded.Value<Segment>(Segment segment) -> segment;
            };
        } catch (IOException e) {
            throw new DatabaseException(
                    "cannot read the write-ahead log " + files.directory() + ": " + e.getMessage(),
                    "check the kernel log for disk errors",
                    e);
        }
    }

    private DatabaseException unreadable(Path segment, String reason) {
        return new DatabaseException(
                "%s is damaged: %s".formatted(segment, reason),
                ("do not delete it. If other nodes of the cluster are running, move it elsewhere and start again: they have"
                                + " the unreadable changes. Otherwise first check the kernel log and try to repair the disk, because a start"
                                + " without this file uses only %s, which may lack the last %d s of changes")
                        .formatted(file, settings.flushAfter()),
                true,
                null);
    }

    private WalReplay.@Nullable Done replay(Segment segment, Map<Long, Row> rows) throws DatabaseException {
        Path path = files.file(segment.number());
        return switch (WalReplay.of(rows, segment)) {
            case WalReplay.Damaged(String reason) -> throw unreadable(path, reason);
            case WalReplay.UnrelatedDatabase(String reason) -> {
                log(
                        Level.NOTICE,
                        "the write-ahead log %s was not replayed: %s (another program wrote the database; the log is kept for its file versions)"
                                .formatted(path, reason));
                yield null;
            }
            case WalReplay.Done done -> {
                logReplay(done, segment, path);
                yield done;
            }
        };
    }

    private void logReplay(WalReplay.Done done, Segment segment, Path path) {
        if (done.lostPower() > 0) {
            log(
                    Level.WARNING,
                    "discarded the last %d bytes of %s, which were not completely on disk when the machine lost power"
                            .formatted(done.lostPower(), path));
        }
        if (done.changes() > 0) {
            log(
                    Level.NOTICE,
                    "replayed %d changes from %s, now at version %s"
                            .formatted(done.changes(), path, segmentVersion(done)));
        }
        if (segment.gaps().stream().anyMatch(Segment.Gap::isDamage)) {
            log(
                    Level.WARNING,
                    path + " is damaged in a part that the database no longer needs: some file versions are lost");
        }
    }

    private static String segmentVersion(WalReplay.Done done) {
        Row root = done.rows().get(Entry.ROOT_INODE);
        return root == null ? "0" : Long.toUnsignedString(root.version());
    }

    @Override
    public void commit(Change change) throws StoreException {
        try {
            store(change);
        } catch (StoreException e) {
            isFailing = true;
            log.problemBegan(ServiceProblem.CANNOT_WRITE, "cannot store a change: " + e.getMessage());
            throw e;
        }
        recovered();
    }

    private void recovered() {
        if (isFailing) {
            isFailing = false;
            log.problemEnded(ServiceProblem.CANNOT_WRITE);
        }
    }

    private void store(Change change) throws StoreException {
        WalRecordBuilder known = walRecordBuilder;
        if (known == null) {
            disk.commit(database, change);
        } else if (change.rootType() == EntryType.DIRECTORY) {
            takeOver(known, change);
        } else {
            add(known, change);
        }
    }

    private void add(WalRecordBuilder known, Change change) throws StoreException {
        if (!journal.isOpen()) {
            roll();
        }
        if (journal.length() > MOST_SEGMENT_SIZES * settings.segmentBytes()) {
            flush();
            roll();
        }
        ChangeRecord record = known.record(change, false);
        journal.append(record);
        known.made(change, record);
        touched(change, dirty);
        rootType = change.rootType();
        if (schedule.changed() || journal.length() >= settings.segmentBytes()) {
            flushIfPossible();
        }
        if (journal.length() >= settings.segmentBytes() && dirty.isEmpty()) {
            rollIfPossible();
        }
    }

    private static void touched(Change change, Set<Long> inodes) {
        inodes.addAll(change.deleted());
        change.written().forEach(entry -> inodes.add(entry.inode()));
        if (change.root() != null) {
            inodes.add(Entry.ROOT_INODE);
        }
    }

    /**
     * Stores a leader's tree. Its many rows go straight into the database, and a record in the log preserves the file
     * versions.
     */
    private void takeOver(WalRecordBuilder known, Change change) throws StoreException {
        ChangeRecord record;
        try {
            record = known.record(change, true);
        } catch (UncheckedIOException spoolFailed) {
            throw new StoreException(String.valueOf(spoolFailed.getMessage()), spoolFailed);
        }
        Set<Long> own = new LinkedHashSet<>(dirty);
        own.remove(Entry.ROOT_INODE);
        own.removeAll(change.deleted());
        change.written().forEach(entry -> own.remove(entry.inode()));
        List<Long> deleted = new ArrayList<>(change.deleted());
        List<Entry> written = new ArrayList<>(change.written());
        collect(known, own, deleted, written);
        Entry root = change.root() == null ? known.entry(Entry.ROOT_INODE) : change.root();
        if (!isReplaced()) {
            disk.commit(database, new Change(deleted, written, root, change.rootType()));
        }
        known.made(change, record);
        rootType = change.rootType();
        flushed(known);
        // The segment must end here, because its next record would not follow from the previous one.
        try {
            database.checkpoint();
            roll();
            journal.append(record);
        } catch (StoreException e) {
            // Only file versions are lost. The next change begins a segment if there is none.
            journal.close();
            log(Level.WARNING, "cannot record the file versions received from the leader: " + e.getMessage());
        }
    }

    private static void collect(WalRecordBuilder known, Set<Long> inodes, List<Long> deleted, List<Entry> written) {
        for (long inode : inodes) {
            Entry entry = known.entry(inode);
            if (entry == null) {
                deleted.add(inode);
            } else if (inode != Entry.ROOT_INODE) {
                written.add(entry);
            }
        }
    }

    /**
     * Flushes the database. Afterwards {@code config.db} by itself has every change, and so does a copy of it that is
     * made before the next change.
     *
     * @throws StoreException if the flush failed; no data is lost, and the flush is retried
     */
    public void flush() throws StoreException {
        WalRecordBuilder known = walRecordBuilder;
        if (known == null || dirty.isEmpty()) {
            return;
        }
        List<Long> deleted = new ArrayList<>();
        List<Entry> written = new ArrayList<>();
        collect(known, dirty, deleted, written);
        Entry root = dirty.contains(Entry.ROOT_INODE) ? known.entry(Entry.ROOT_INODE) : null;
        if (isReplaced()) {
            flushed(known);
            return;
        }
        boolean mayBeCopied = schedule.mayBeCopied();
        disk.commit(database, new Change(deleted, written, root, rootType));
        flushed(known);
        if (settings.flushAfter() > 0) {
            note(known);
        } else if (mayBeCopied) {
            // The flush marker must not reach the disk before the flushed data.
            database.checkpoint();
            note(known);
        }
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
            log(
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

    /** Flushes the database if possible, because another program is about to read and perhaps copy it. */
    public void prepareForReader() {
        flushIfPossible();
        schedule.opened();
    }

    /**
     * Returns whether the database may lack changes, so that {@link #prepareForReader} is useful. Otherwise the changes
     * are in SQLite's own log.
     */
    public boolean mayLag() {
        return settings.flushAfter() > 0 && database.writesInPlace();
    }

    /**
     * Appends a flush marker, so that an older database put in place of this one is not mistaken for one that needs a
     * replay.
     */
    private void note(WalRecordBuilder known) {
        if (!journal.isOpen()) {
            return;
        }
        try {
            journal.append(known.flushed(rootType));
        } catch (StoreException e) {
            log(Level.WARNING, String.valueOf(e.getMessage()));
        }
    }

    private void flushed(WalRecordBuilder known) {
        dirty.clear();
        stored = known.tree();
        if (schedule.isBehind()) {
            log(Level.NOTICE, file + " is up to date again");
            log.problemEnded(ServiceProblem.DATABASE_BEHIND);
        }
        schedule.flushed();
    }

    private void flushIfPossible() {
        try {
            flush();
        } catch (StoreException e) {
            if (!schedule.isBehind()) {
                schedule.failed();
                log.problemBegan(ServiceProblem.DATABASE_BEHIND, "cannot update " + file + ": " + e.getMessage());
                log(
                        Level.CRIT,
                        "%s: %s (no data is lost: the changes are in %s; retrying every %d s)"
                                .formatted(file, e.getMessage(), files.directory(), DatabaseFlushSchedule.AGAIN_AFTER));
            }
        }
    }

    /** Flushes the database and begins a new segment at its version. */
    private void roll() throws StoreException {
        WalRecordBuilder known = walRecordBuilder;
        if (known == null) {
            throw new IllegalStateException("no tree is loaded");
        }
        flush();
        database.checkpoint();
        journal.begin(known.tree());
        known.segmentBegins();
        hasLostTrust = false;
        try {
            journal.dropOldest(settings.historyBytes());
        } catch (IOException e) {
            log(Level.WARNING, "cannot delete old segments in %s: %s".formatted(files.directory(), e.getMessage()));
        }
    }

    private void rollIfPossible() {
        try {
            roll();
        } catch (StoreException e) {
            log(Level.WARNING, String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void probe() throws StoreException {
        journal.probe();
        if (!journal.isOpen()) {
            roll();
        }
        if (journal.length() > MOST_SEGMENT_SIZES * settings.segmentBytes()) {
            flush();
        }
        recovered();
    }

    /**
     * Runs scheduled flushes and retries. The caller runs this about once a second.
     *
     * @param elapsed seconds on a monotonic clock
     */
    public void tick(long elapsed) {
        String failure = journal.takeSyncFailure();
        if (failure != null) {
            log(Level.CRIT, failure);
            hasLostTrust = true;
        }
        if (hasLostTrust && schedule.mayTry(elapsed)) {
            schedule.tried(elapsed);
            rollIfPossible();
        }
        if (schedule.isDue(elapsed)) {
            flushIfPossible();
            if (schedule.isBehind()) {
                schedule.tried(elapsed);
            }
        }
    }

    /**
     * Syncs all changes to disk, which may take a while. Any thread may call it.
     *
     * @return whether they are on disk; if not, the reason is logged shortly
     */
    public boolean sync() {
        return journal.sync();
    }

    /** Returns whether nothing was ever stored here. */
    public boolean isEmpty() throws DatabaseException {
        return database.isEmpty();
    }

    /** Flushes the database and closes it in the state in which pmxcfs would leave it. */
    @Override
    public void close() throws DatabaseException {
        try {
            flush();
            WalRecordBuilder known = walRecordBuilder;
            if (known != null && settings.flushAfter() == 0) {
                database.checkpoint();
                note(known);
            }
        } catch (StoreException e) {
            throw new DatabaseException(
                    "%s: %s".formatted(file, e.getMessage()),
                    "no data is lost: the next start replays the missing changes from " + files.directory(),
                    e);
        } finally {
            journal.close();
            database.close();
        }
    }

    /** Returns the size of the log's current segment, in bytes. */
    long journalLength() {
        return journal.length();
    }
}
