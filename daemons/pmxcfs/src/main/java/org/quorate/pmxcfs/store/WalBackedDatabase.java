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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.journal.ChangeRecord;
import org.quorate.clusterfs.journal.HeartbeatFilter;
import org.quorate.clusterfs.journal.Segment;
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
import org.quorate.host.DiskStallDetector;
import org.quorate.host.ServiceProblem;

/**
 * Stores the tree in {@code config.db} and a write-ahead log, the directory {@code changes}. A change is stored once
 * its record is in the log. The database is flushed periodically, with one transaction for all changes since the last
 * flush. At startup the changes that the database lacks are replayed. Fully flushed segments are kept up to a size
 * limit, to provide earlier file versions.
 *
 * <p>The object is confined to the owner thread, except where a method says otherwise. A separate lock must exclude
 * other processes (spec 60 §1.3).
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

    /** How long a change waits for a flush that makes copies recognizable. It is far below the time for an eviction. */
    private static final long FLUSH_PATIENCE_MILLIS = 300;

    /** The longest time for which heartbeats are left to the kernel's writeback, in seconds. */
    private static final long HEARTBEAT_SYNC_SECONDS = 300;

    /** A flush whose outcome the owner thread has not seen yet, and the inodes that it writes. */
    private record RunningFlush(Set<Long> inodes, boolean rolls, CompletableFuture<DatabaseFlusher.Outcome> outcome) {}

    private static final Executor THIS_THREAD = Runnable::run;

    private final Path file;
    private final SqliteTreeDatabase database;
    private final WalSegmentDirectory files;
    private final WalWriter journal;
    private final DiskOperations disk;
    private final Settings settings;
    private final LogSink log;

    /** Builds the log records; null until the tree is loaded. */
    private @Nullable WalRecordBuilder walRecordBuilder;

    /** The inodes that have changed since the last flush began. The root stands for the version row. */
    private final Set<Long> dirty = new LinkedHashSet<>();

    private final DatabaseFlushSchedule schedule;
    private final DatabaseFlusher flusher;
    private final HeartbeatFilter heartbeats = new HeartbeatFilter();
    private Executor background = THIS_THREAD;
    private @Nullable RunningFlush running;
    private EntryType rootType = EntryType.FILE;
    private long nextHeartbeatSync = Long.MIN_VALUE;
    private boolean continuesLog;
    private boolean isNextTakeoverDurable;
    private boolean hasRollFailed;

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
        this.flusher = new DatabaseFlusher(file, database, journal, disk, settings.historyBytes(), log);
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

    /** Works like {@link #open(Path, Settings, LogSink)}, and has the detector time the accesses to the disk. */
    public static WalBackedDatabase open(Path file, Settings settings, DiskStallDetector stalls, LogSink log)
            throws DatabaseException {
        return open(file, new DiskOperations(stalls), settings, log);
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
        flusher.loaded();
        continuesLog = going != null;
        WalRecordBuilder begun = new WalRecordBuilder(tree.entries());
        walRecordBuilder = begun;
        if (settings.flushAfter() > 0) {
            writeInPlace();
        }
        begin(begun, going, end);
        return tree;
    }

    /** Returns whether the loaded tree is the one that the log describes, and not a new one or another program's. */
    public boolean continuesLog() {
        return continuesLog;
    }

    /**
     * Leaves flushes and new segments to another thread from now on, unless the settings allow no lag. The owner thread
     * then waits for a sync only for a takeover that the log cannot hold, after a failure, or when the log is full.
     *
     * @param executor must run its tasks until the owner thread has ended
     */
    public void flushOn(Executor executor) {
        if (settings.flushAfter() > 0) {
            background = executor;
        }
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
        try {
            if (going == null) {
                flushAndWait(true);
                return;
            }
            List<Segment.Placed> records = going.records().stream()
                    .filter(record -> record.end() <= end)
                    .toList();
            begun.segmentGoesOn(records);
            journal.resume(going.number(), end, rootType);
            if (!dirty.isEmpty()) {
                startFlush();
            } else if (records.isEmpty() || !records.getLast().change().isFlush()) {
                // This also syncs the directory, in which a killed process may have just ended a transaction.
                boolean _ = journal.sync();
                flusher.mark(begun.tree(), end);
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
        } else if (change.rootType() != EntryType.DIRECTORY) {
            add(known, change, ChangeRecord.Kind.OPERATION);
        } else if (!isNextTakeoverDurable && known.canLog(change, settings.segmentBytes())) {
            add(known, change, ChangeRecord.Kind.LOGGED_EXCHANGE);
        } else {
            takeOver(known, change);
        }
    }

    /** Makes the next {@link #commit} of a leader's tree return only when that tree would survive a power failure. */
    public void makeNextTakeoverDurable() {
        isNextTakeoverDurable = true;
    }

    private void add(WalRecordBuilder known, Change change, ChangeRecord.Kind kind) throws StoreException {
        makeRoom();
        ChangeRecord record = known.record(change, kind);
        journal.append(record);
        boolean isHeartbeat = heartbeats.isHeartbeat(change, record, known::entry);
        if (!isHeartbeat) {
            journal.requestSync();
        }
        known.made(change, record);
        touched(change, dirty);
        rootType = change.rootType();
        boolean isUrgent = schedule.changed(isHeartbeat);
        if (running == null && (isUrgent || record.isExchange() || (needsRoll() && !needsRetry()))) {
            startFlush();
            // The whole group waits for a takeover, and a copy that is put back would only be taken over again.
            if (isUrgent && !record.isExchange()) {
                awaitFlushBriefly();
            }
        }
    }

    /** Begins a segment if there is none, or if the database has fallen so far behind that writers must wait for it. */
    private void makeRoom() throws StoreException {
        pollFlush();
        if (!journal.isOpen() || journal.length() > MOST_SEGMENT_SIZES * settings.segmentBytes()) {
            flushAndWait(true);
        }
    }

    private static void touched(Change change, Set<Long> inodes) {
        inodes.addAll(change.deleted());
        for (Entry entry : change.written()) {
            inodes.add(entry.inode());
        }
        if (change.root() != null) {
            inodes.add(Entry.ROOT_INODE);
        }
    }

    /**
     * Stores a leader's tree. Its many rows go straight into the database, and a record in the log preserves the file
     * versions.
     */
    private void takeOver(WalRecordBuilder known, Change change) throws StoreException {
        awaitFlush();
        ChangeRecord record;
        try {
            record = known.record(change, ChangeRecord.Kind.STORED_EXCHANGE);
        } catch (UncheckedIOException spoolFailed) {
            throw new StoreException(String.valueOf(spoolFailed.getMessage()), spoolFailed);
        }
        // The leader's version may be one that this segment passes through, and a restart would then replay the
        // discarded changes. So they leave the newest segment now, while a failure can still refuse the takeover.
        // An empty segment stays, so that the retries of a failing takeover do not pile up files.
        boolean isEmptyOnDisk = journal.length() == Segment.HEADER && journal.sync();
        flushAndWait(!isEmptyOnDisk);
        Entry root = change.root() == null ? known.entry(Entry.ROOT_INODE) : change.root();
        flusher.commit(new Change(change.deleted(), change.written(), root, change.rootType()), record.tree());
        isNextTakeoverDurable = false;
        known.made(change, record);
        rootType = change.rootType();
        schedule.flushBegan();
        // The segment must end here, because its next record would not follow from the previous one.
        try {
            flushAndWait(true);
            journal.append(record);
            journal.requestSync();
        } catch (StoreException e) {
            // Only file versions are lost. The next change or retry begins a segment.
            journal.close();
            log(Level.WARNING, "cannot record the file versions received from the leader: " + e.getMessage());
        }
    }

    /**
     * Flushes the database. Afterwards {@code config.db} by itself has every change, and so does a copy of it that is
     * made before the next change.
     *
     * @throws StoreException if the flush failed; no data is lost, and the flush is retried
     */
    public void flush() throws StoreException {
        flushAndWait(false);
    }

    private void flushAndWait(boolean rolls) throws StoreException {
        awaitFlush();
        RunningFlush flush = submit(rolls, THIS_THREAD);
        StoreException failure = flush == null ? null : finish(flush).failure();
        if (failure != null) {
            throw failure;
        }
    }

    /** Starts a flush, unless one is running or there is nothing to do. */
    private void startFlush() {
        if (running == null) {
            running = submit(needsRoll(), background);
            pollFlush();
        }
    }

    private boolean needsRoll() {
        return cannotSync() || journal.length() >= settings.segmentBytes();
    }

    /** Returns whether every sync fails until a new segment begins. */
    private boolean cannotSync() {
        return hasLostTrust || !journal.isOpen();
    }

    private boolean needsRetry() {
        return schedule.isBehind() || hasRollFailed || cannotSync();
    }

    /** Hands the unflushed changes to the executor. Entries are immutable, so the tree may change in the meantime. */
    private @Nullable RunningFlush submit(boolean rolls, Executor executor) {
        WalRecordBuilder known = walRecordBuilder;
        if (known == null || (dirty.isEmpty() && !rolls)) {
            return null;
        }
        DatabaseFlusher.Job job = new DatabaseFlusher.Job(
                dirty.isEmpty() ? null : dirtyRows(known),
                known.tree(),
                journal.length(),
                settings.flushAfter() > 0 || schedule.mayBeCopied(),
                rolls);
        Set<Long> inodes = new LinkedHashSet<>(dirty);
        dirty.clear();
        if (!inodes.isEmpty()) {
            schedule.flushBegan();
        }
        if (rolls) {
            known.segmentBegins();
        }
        return new RunningFlush(inodes, rolls, CompletableFuture.supplyAsync(() -> flusher.run(job), executor));
    }

    private Change dirtyRows(WalRecordBuilder known) {
        List<Long> deleted = new ArrayList<>();
        List<Entry> written = new ArrayList<>();
        for (long inode : dirty) {
            Entry entry = known.entry(inode);
            if (entry == null) {
                deleted.add(inode);
            } else if (inode != Entry.ROOT_INODE) {
                written.add(entry);
            }
        }
        Entry root = dirty.contains(Entry.ROOT_INODE) ? known.entry(Entry.ROOT_INODE) : null;
        return new Change(deleted, written, root, rootType);
    }

    private void pollFlush() {
        if (running != null && running.outcome().isDone()) {
            awaitFlush();
        }
    }

    private void awaitFlushBriefly() {
        if (running != null) {
            boolean _ = running.outcome()
                    .thenApply(_ -> true)
                    .completeOnTimeout(false, FLUSH_PATIENCE_MILLIS, TimeUnit.MILLISECONDS)
                    .join();
        }
    }

    private void awaitFlush() {
        RunningFlush flush = running;
        running = null;
        if (flush != null) {
            boolean isRepeated = hasRollFailed;
            DatabaseFlusher.Outcome outcome = finish(flush);
            if (outcome.isFlushed() && outcome.failure() != null && !isRepeated) {
                log(Level.WARNING, String.valueOf(outcome.failure().getMessage()));
            }
        }
    }

    private DatabaseFlusher.Outcome finish(RunningFlush flush) {
        DatabaseFlusher.Outcome outcome = flush.outcome().join();
        StoreException failure = outcome.failure();
        if (failure != null && !outcome.isFlushed()) {
            dirty.addAll(flush.inodes());
            fellBehind(failure);
            return outcome;
        }
        caughtUp();
        hasRollFailed = failure != null;
        if (flush.rolls() && failure == null) {
            hasLostTrust = false;
        }
        return outcome;
    }

    /**
     * Starts a flush if possible, because another program is about to read and perhaps copy the database.
     *
     * @return completes when the running flush has ended. That may be one that began before this call, so only the
     *     result of a second call after that is certain to cover all changes before the first.
     */
    public CompletionStage<?> prepareForReader() {
        pollFlush();
        startFlush();
        schedule.opened();
        return running == null ? CompletableFuture.completedStage(true) : running.outcome();
    }

    /** Runs an action as soon as no transaction is open. Any thread may call it. */
    public void betweenTransactions(Runnable action) {
        background.execute(() -> flusher.runExclusively(action));
    }

    /**
     * Returns whether the database may lack changes, so that {@link #prepareForReader} is useful. Otherwise the changes
     * are in SQLite's own log.
     */
    public boolean mayLag() {
        return settings.flushAfter() > 0 && database.writesInPlace();
    }

    private void caughtUp() {
        if (schedule.isBehind()) {
            log(Level.NOTICE, file + " is up to date again");
            log.problemEnded(ServiceProblem.DATABASE_BEHIND);
        }
        schedule.flushEnded(true);
    }

    private void fellBehind(StoreException reason) {
        if (!schedule.isBehind()) {
            log.problemBegan(ServiceProblem.DATABASE_BEHIND, "cannot update " + file + ": " + reason.getMessage());
            log(
                    Level.CRIT,
                    "%s: %s (no data is lost: the changes are in %s; retrying every %d s)"
                            .formatted(
                                    file, reason.getMessage(), files.directory(), DatabaseFlushSchedule.AGAIN_AFTER));
        }
        schedule.flushEnded(false);
    }

    @Override
    public void probe() throws StoreException {
        journal.probe();
        makeRoom();
        recovered();
    }

    /**
     * Runs scheduled flushes and retries. The caller runs this about once a second.
     *
     * @param elapsed seconds on a monotonic clock
     */
    public void tick(long elapsed) {
        pollFlush();
        String failure = journal.syncFailure();
        if (failure != null && !hasLostTrust) {
            log(Level.CRIT, failure);
            hasLostTrust = true;
        }
        if (elapsed >= nextHeartbeatSync) {
            nextHeartbeatSync = elapsed + HEARTBEAT_SYNC_SECONDS;
            journal.requestSync();
        }
        if (schedule.isDue(elapsed) || (needsRetry() && schedule.takeRetry(elapsed))) {
            startFlush();
        }
    }

    /** Syncs the log, unless it has only recent heartbeats that are not on disk. Any thread may call it. */
    public void syncIfDue() {
        journal.syncIfRequested();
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
                flusher.mark(known.tree(), journal.length());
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
}
