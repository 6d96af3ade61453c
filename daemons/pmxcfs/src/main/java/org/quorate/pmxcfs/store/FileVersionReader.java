package org.quorate.pmxcfs.store;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.journal.ChangeRecord;
import org.quorate.clusterfs.journal.PathHistory;
import org.quorate.clusterfs.journal.PathHistory.Version;
import org.quorate.clusterfs.journal.Segment;
import org.quorate.clusterfs.message.Decoded;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.TreePath;

/**
 * Reads the earlier file versions from a database's write-ahead log, once. The log may be written at the same time, in
 * which case the last change may be missing.
 */
public final class FileVersionReader {
    /** The content of a path at some version. */
    public sealed interface Answer {}

    /** A file's content, which must not be modified. */
    public record Content(byte[] content) implements Answer {}

    /** A readable explanation of why there is no content. */
    public record Nothing(String reason) implements Answer {}

    private final List<Segment> segments;

    private FileVersionReader(List<Segment> segments) {
        this.segments = segments;
    }

    /** Reads the write-ahead log of a database, if there is one. Damaged segments are skipped. */
    public static FileVersionReader read(Path database) throws IOException {
        List<Segment> segments = new ArrayList<>();
        for (Path each : WalSegmentDirectory.beside(database).list()) {
            readInto(segments, each);
        }
        return new FileVersionReader(segments);
    }

    private static void readInto(List<Segment> segments, Path file) throws IOException {
        try {
            if (WalSegmentDirectory.read(file) instanceof Decoded.Value<Segment>(Segment segment)) {
                if (!segments.isEmpty()) {
                    segments.add(segments.removeLast().withoutRecordsIn(segment));
                }
                segments.add(segment);
            }
        } catch (NoSuchFileException dropped) {
            // The oldest segment may be deleted when a new one begins.
        }
    }

    /** Returns all records that could be read, oldest first. There may be gaps between them. */
    public List<ChangeRecord> records() {
        return segments.stream()
                .flatMap(segment -> segment.records().stream())
                .map(Segment.Placed::change)
                .toList();
    }

    /**
     * Returns the versions of a path, oldest first.
     *
     * @param now the current entry; empty if there is none
     */
    public List<Version> versions(TreePath path, Optional<Entry> now) {
        List<Version> versions = new ArrayList<>(PathHistory.versions(segments, path));
        now.filter(entry -> entry.inode() != Entry.ROOT_INODE)
                .filter(entry -> versions.stream()
                        .noneMatch(known -> known.version() == entry.version() && known.inode() == entry.inode()))
                .ifPresent(entry -> versions.add(new Version(
                        entry.version(),
                        entry.mtime(),
                        entry.writer(),
                        PathHistory.Kind.UNRECORDED,
                        entry.isDirectory(),
                        entry.size(),
                        "",
                        entry.inode())));
        return versions;
    }

    /**
     * Returns a path's content at a version of the tree, which is the result of its last change up to that version.
     *
     * @param version unsigned
     * @param present looks up an inode in the current tree; returns null if there is none
     */
    public Answer content(TreePath path, long version, Optional<Entry> now, LongFunction<@Nullable Entry> present) {
        List<Version> versions = versions(path, now);
        if (versions.isEmpty()) {
            return new Nothing("'%s': no versions of it are kept".formatted(path));
        }
        int position = -1;
        for (int i = 0; i < versions.size(); i++) {
            if (Long.compareUnsigned(versions.get(i).version(), version) <= 0) {
                position = i;
            }
        }
        if (position < 0) {
            return new Nothing("'%s': the oldest retained version is %s"
                    .formatted(path, Long.toUnsignedString(versions.getFirst().version())));
        }
        Version found = versions.get(position);
        if (found.kind().isGone()) {
            return new Nothing(gone(path, found, versions.subList(0, position)));
        }
        if (found.isDirectory()) {
            return new Nothing("'%s': is a directory".formatted(path));
        }
        // The current version may be missing from the segments, and then comes after all versions in them.
        byte[] content = position < PathHistory.versions(segments, path).size()
                ? PathHistory.content(segments, path, position, (inode, last) -> presentContent(present, inode, last))
                : presentContent(present, found.inode(), found.version());
        return content == null
                ? new Nothing("'%s': the content of version %s is not kept"
                        .formatted(path, Long.toUnsignedString(found.version())))
                : new Content(content);
    }

    private static String gone(TreePath path, Version gone, List<Version> before) {
        String at = Long.toUnsignedString(gone.version());
        String what = gone.kind() == PathHistory.Kind.MOVED
                ? "was moved to '%s' in version %s".formatted(gone.other(), at)
                : "was deleted in version " + at;
        return "'%s': %s%s"
                .formatted(
                        path,
                        what,
                        before.isEmpty()
                                ? ""
                                : "; the previous version is '%s@%s'"
                                        .formatted(
                                                path,
                                                Long.toUnsignedString(
                                                        before.getLast().version())));
    }

    private static byte @Nullable [] presentContent(LongFunction<@Nullable Entry> present, long inode, long version) {
        Entry entry = present.apply(inode);
        return entry == null || entry.isDirectory() || entry.version() != version ? null : entry.content();
    }
}
