package org.quorate.clusterfs.journal;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.ContentChange;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.FileName;
import org.quorate.clusterfs.tree.TreePath;

/**
 * Builds the {@link ChangeRecord} for each change. It tracks the current entries, and which file contents can already
 * be reconstructed from the current segment.
 */
public final class WalRecordBuilder {
    /**
     * The maximum size of the before-images in one record, in bytes. A state exchange may replace the whole tree;
     * previous contents beyond this limit are not kept.
     */
    private static final int MOST_IMAGES = 8 << 20;

    private final Map<Long, Entry> entries = new HashMap<>();
    /** The inodes whose content can be reconstructed from the current segment. */
    private final Set<Long> told = new HashSet<>();

    /** Starts with the entries of a tree. */
    public WalRecordBuilder(Iterable<Entry> tree) {
        tree.forEach(entry -> entries.put(entry.inode(), entry));
    }

    /** Returns the current entry for an inode, or null if there is none. */
    public @Nullable Entry entry(long inode) {
        return entries.get(inode);
    }

    public TreeVersion tree() {
        return TreeVersion.of(entry(Entry.ROOT_INODE));
    }

    /** Starts a new segment, from which no content can be reconstructed yet. */
    public void segmentBegins() {
        told.clear();
    }

    /** Resumes an existing segment that has these records. */
    public void segmentGoesOn(List<Segment.Placed> records) {
        told.clear();
        for (Segment.Placed placed : records) {
            learn(placed.change());
        }
    }

    /**
     * Returns whether a leader's tree can be stored as a {@link ChangeRecord.Kind#LOGGED_EXCHANGE}. A replay finds its
     * place in a segment by the version, which must therefore grow, and it cannot change the type of an entry.
     *
     * @param mostBytes the approximate limit for the record without its before-images
     */
    public boolean canLog(Change exchange, long mostBytes) {
        long bytes = (long) exchange.deleted().size() * Entry.OVERHEAD;
        for (Entry after : exchange.written()) {
            Entry before = entries.get(after.inode());
            if (after.isSpooled() || (before != null && before.type() != after.type())) {
                return false;
            }
            bytes += after.memory();
        }
        TreeVersion next = versionAfter(exchange);
        return next.equals(tree())
                ? bytes == 0
                : bytes <= mostBytes && Long.compareUnsigned(next.version(), tree().version()) > 0;
    }

    private TreeVersion versionAfter(Change change) {
        return change.root() == null ? tree() : TreeVersion.of(change.root());
    }

    /** Returns the record of a change that is about to be made. */
    public ChangeRecord record(Change change, ChangeRecord.Kind kind) {
        Map<Long, Entry> written = new HashMap<>();
        for (Entry entry : change.written()) {
            written.put(entry.inode(), entry);
        }
        List<ChangeRecord.Image> images = new ArrayList<>();
        List<ChangeRecord.Removed> removed = new ArrayList<>();
        long imageBytes = 0;
        for (long inode : change.deleted()) {
            Entry before = entries.get(inode);
            if (before != null && !written.containsKey(inode)) {
                removed.add(new ChangeRecord.Removed(inode, path(before, Map.of()), before.type(), before.size()));
                imageBytes += addImage(images, before, imageBytes);
            }
        }
        List<ChangeRecord.Written> records = new ArrayList<>();
        for (Entry after : change.written()) {
            Entry before = entries.get(after.inode());
            ContentChange content = ContentChange.between(before, after);
            boolean changesContent = before == null || !content.isNone(before.hasData() ? before.size() : 0);
            if (before != null && changesContent) {
                imageBytes += addImage(images, before, imageBytes);
            }
            boolean isTold = changesContent != (kind == ChangeRecord.Kind.STORED_EXCHANGE) && !after.isDirectory();
            records.add(written(before, after, written, isTold ? content : null));
        }
        return new ChangeRecord(versionAfter(change), change.rootType(), kind, images, removed, records);
    }

    private ChangeRecord.Written written(
            @Nullable Entry before, Entry after, Map<Long, Entry> written, @Nullable ContentChange content) {
        TreePath from = before == null
                        || (before.parent() == after.parent() && before.name().equals(after.name()))
                ? null
                : path(before, Map.of());
        return new ChangeRecord.Written(
                after.inode(),
                after.parent(),
                after.version(),
                after.writer(),
                after.mtime(),
                after.type(),
                before == null ? 0 : before.version(),
                from,
                directory(after, written),
                after.name(),
                after.size(),
                content);
    }

    /** Adds a file's before-image unless the segment already has its content, and returns the number of bytes added. */
    private int addImage(List<ChangeRecord.Image> images, Entry before, long already) {
        if (before.isDirectory() || told.contains(before.inode()) || already + before.size() > MOST_IMAGES) {
            return 0;
        }
        byte[] content = before.hasData() ? before.content() : new byte[0];
        images.add(new ChangeRecord.Image(
                before.inode(), path(before, Map.of()), before.version(), before.writer(), before.mtime(), content));
        return content.length;
    }

    /** Updates the tracked entries after a change has been made and recorded. */
    public void made(Change change, ChangeRecord record) {
        for (long inode : change.deleted()) {
            entries.remove(inode);
        }
        for (Entry entry : change.written()) {
            entries.put(entry.inode(), entry);
        }
        if (change.root() != null) {
            entries.put(Entry.ROOT_INODE, change.root());
        }
        learn(record);
    }

    private void learn(ChangeRecord record) {
        for (ChangeRecord.Image image : record.images()) {
            told.add(image.inode());
        }
        for (ChangeRecord.Written written : record.written()) {
            if (record.isStoredExchange()) {
                if (written.content() == null) {
                    told.remove(written.inode());
                }
            } else if (written.content() != null) {
                told.add(written.inode());
            }
        }
    }

    private TreePath path(Entry entry, Map<Long, Entry> newer) {
        return directory(entry, newer).resolve(entry.name());
    }

    private TreePath directory(Entry entry, Map<Long, Entry> newer) {
        List<FileName> names = new ArrayList<>();
        long inode = entry.parent();
        while (inode != Entry.ROOT_INODE && names.size() <= entries.size()) {
            Entry directory = newer.containsKey(inode) ? newer.get(inode) : entries.get(inode);
            if (directory == null) {
                break;
            }
            names.addFirst(directory.name());
            inode = directory.parent();
        }
        TreePath path = TreePath.ROOT;
        for (FileName name : names) {
            path = path.resolve(name);
        }
        return path;
    }
}
