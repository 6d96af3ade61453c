package org.quorate.clusterfs.journal;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.ContentChange;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.EntryType;
import org.quorate.clusterfs.tree.FileName;
import org.quorate.clusterfs.tree.Row;

/**
 * Replays the newest segment of the write-ahead log at startup. It applies the changes that the database lacks,
 * provided that the database is at a version that the segment passes through.
 */
public final class WalReplay {
    private static final FileName VERSION_ROW = FileName.of("__version__");
    private static final byte[] NOTHING = {};

    /** The result of a replay. */
    public sealed interface Outcome {}

    /**
     * The replay succeeded, and the rows are those of the tree after the last record.
     *
     * @param touched the inodes whose rows differ from those in the database
     * @param changes the number of replayed changes
     * @param end the offset at which the segment may be continued; anything after it was never acknowledged, or was
     *     lost in a power failure
     * @param lostPower the number of bytes after {@code end} that are discarded because records before them are
     *     missing; 0 if none
     */
    public record Done(
            Map<Long, Row> rows, Set<Long> touched, EntryType rootType, int changes, long end, long lostPower)
            implements Outcome {}

    /** The log does not belong to the database: another program has changed the database, or the file was replaced. */
    public record UnrelatedDatabase(String reason) implements Outcome {}

    /** Acknowledged changes cannot be read. */
    public record Damaged(String reason) implements Outcome {}

    private final Map<Long, Row> rows;
    private final Segment segment;
    private final Set<Long> touched = new LinkedHashSet<>();

    private WalReplay(Map<Long, Row> rows, Segment segment) {
        this.rows = new LinkedHashMap<>(rows);
        this.segment = segment;
    }

    /**
     * Replays the changes that are newer than the database.
     *
     * @param rows the rows of the database, by inode; not modified
     */
    public static Outcome of(Map<Long, Row> rows, Segment segment) {
        return new WalReplay(rows, segment).run();
    }

    private Outcome run() {
        Row root = rows.get(Entry.ROOT_INODE);
        TreeVersion stored = TreeVersion.of(root);
        int first = firstAfter(stored);
        if (first < 0) {
            return segment.gaps().stream()
                    .filter(gap -> gap.isDamage() && gap.before() > lastFlush())
                    .findFirst()
                    .<Outcome>map(gap -> new Damaged(
                            "bytes %d to %d are corrupt, and the database, at version %s, may need the changes they held"
                                    .formatted(gap.start(), gap.end(), stored)))
                    .orElseGet(() -> new UnrelatedDatabase(
                            "it covers versions %s to %s, but the database is at the unrelated version %s"
                                    .formatted(segment.base(), segment.last(), stored)));
        }
        int last = segment.records().size();
        long end = segment.end();
        long lostPower = 0;
        for (Segment.Gap gap : segment.gaps()) {
            if (gap.before() < first) {
                continue;
            }
            if (gap.isDamage()) {
                return new Damaged("bytes %d to %d are corrupt, and they held changes made after version %s"
                        .formatted(gap.start(), gap.end(), stored));
            }
            last = gap.before();
            end = gap.start();
            lostPower = segment.length() - end;
            break;
        }
        return repeat(segment.records().subList(first, last), end, lostPower);
    }

    /**
     * Returns the index of the first record that the database may lack, or a negative number if the log must not be
     * applied. That is the case if the segment never had the database's version, or had it only before its last flush
     * marker, which means that the database was replaced with an older one.
     *
     * <p>Several consecutive records may leave the root unchanged, so that the version does not distinguish them. All
     * of them are replayed, which is harmless because they only remove entries.
     */
    private int firstAfter(TreeVersion stored) {
        int found = -1;
        int oldest = lastFlush();
        for (int i = segment.records().size() - 1; i >= oldest; i--) {
            if (versionAfter(i).equals(stored)) {
                found = i + 1;
            } else if (found >= 0) {
                break;
            }
        }
        return found;
    }

    private TreeVersion versionAfter(int index) {
        return index < 0
                ? segment.base()
                : segment.records().get(index).change().tree();
    }

    /** Returns the index of the last record that the database has according to the flush markers, or -1. */
    private int lastFlush() {
        int at = segment.records().size() - 1;
        while (at >= 0 && !segment.records().get(at).change().isFlush()) {
            at--;
        }
        if (at >= 0 && segment.records().get(at).change().kind() == ChangeRecord.Kind.LATE_FLUSH) {
            long flushed = segment.records().get(at).change().flushedVersion().version();
            while (at >= 0
                    && (Long.compareUnsigned(versionAfter(at).version(), flushed) > 0
                            || versionAfter(at - 1).version() == flushed)) {
                at--;
            }
        }
        return at;
    }

    private Outcome repeat(List<Segment.Placed> records, long end, long lostPower) {
        EntryType rootType = EntryType.FILE;
        int changes = 0;
        for (Segment.Placed placed : records) {
            ChangeRecord change = placed.change();
            rootType = change.rootType();
            if (change.isStoredExchange() || change.isFlush()) {
                continue;
            }
            String obstacle = apply(change);
            if (obstacle != null) {
                return new UnrelatedDatabase(
                        "the change to version %s cannot be applied: %s".formatted(change.tree(), obstacle));
            }
            changes++;
        }
        return new Done(rows, touched, rootType, changes, end, lostPower);
    }

    /** Applies a change. Returns the reason why it cannot be applied, or null on success. */
    private @Nullable String apply(ChangeRecord change) {
        for (ChangeRecord.Removed removed : change.removed()) {
            rows.remove(removed.inode());
            touched.add(removed.inode());
        }
        for (ChangeRecord.Written written : change.written()) {
            Row old = rows.get(written.inode());
            if (written.isNew() ? old != null : old == null || old.version() != written.before()) {
                return "'%s' is not at version %s".formatted(written.path(), Long.toUnsignedString(written.before()));
            }
            byte[] before = old == null || old.data() == null ? NOTHING : old.data();
            ContentChange content = written.content();
            if (content != null && !content.fits(before.length)) {
                return "'%s' has only %d bytes".formatted(written.path(), before.length);
            }
            rows.put(written.inode(), row(written, content == null ? before : content.applyTo(before)));
            touched.add(written.inode());
        }
        TreeVersion tree = change.tree();
        rows.put(
                Entry.ROOT_INODE,
                new Row(
                        Entry.ROOT_INODE,
                        Entry.ROOT_INODE,
                        tree.version(),
                        tree.writer(),
                        tree.mtime(),
                        change.rootType().number(),
                        VERSION_ROW.bytes(),
                        null));
        touched.add(Entry.ROOT_INODE);
        return null;
    }

    private static Row row(ChangeRecord.Written written, byte[] data) {
        return new Row(
                written.inode(),
                written.parent(),
                written.version(),
                written.writer(),
                written.mtime(),
                written.type().number(),
                written.name().bytes(),
                data.length == 0 ? null : data);
    }
}
