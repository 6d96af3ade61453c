package org.quorate.clusterfs.tree;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Builds a tree from entries in any order, even children before their directories, and rejects entries that do not form
 * a valid tree (spec 60 §3.4).
 *
 * <p>Unlike pmxcfs, it also rejects directory cycles, and entries that are newer than the tree, whose inode a new file
 * would reuse.
 */
final class TreeLoader {
    private static final FileName VERSION_ROW = FileName.of("__version__");
    private final Map<Long, Entry> entries = new LinkedHashMap<>();
    private @Nullable Entry root;

    void add(Row row) throws DamagedTreeException {
        add(entry(row));
    }

    /** Converts a row to an entry. */
    static Entry entry(Row row) throws DamagedTreeException {
        byte[] nameBytes = row.name();
        if (nameBytes == null || nameBytes.length == 0) {
            throw damaged("inode has no name (inode = %016X)".formatted(row.inode()));
        }
        FileName name = FileName.of(nameBytes);
        EntryType type = EntryType.ofNumber(row.type());
        if (row.inode() == Entry.ROOT_INODE) {
            if (!name.equals(VERSION_ROW)) {
                throw damaged("root inode has unexpected name '%s'".formatted(name));
            }
            return Entry.root(row.version(), row.writer(), row.mtime());
        }
        byte[] data = row.data() == null ? new byte[0] : row.data();
        if (type == null) {
            throw damaged("inode has unknown type (inode = %016X, type = %d)".formatted(row.inode(), row.type()));
        }
        if (type == EntryType.FILE) {
            return Entry.file(row.inode(), row.parent(), row.version(), row.writer(), row.mtime(), name, data);
        }
        if (data.length > 0) {
            throw damaged("directory inode contains data (inode = %016X)".formatted(row.inode()));
        }
        return Entry.directory(row.inode(), row.parent(), row.version(), row.writer(), row.mtime(), name);
    }

    void add(Entry entry) throws DamagedTreeException {
        if (entry.inode() == Entry.ROOT_INODE) {
            root = entry;
            return;
        }
        if (entry.name().isEmpty()) {
            throw damaged("inode has no name (inode = %016X)".formatted(entry.inode()));
        }
        if (entries.put(entry.inode(), entry) != null) {
            throw damaged("found strange placeholder for (inode = %016X, parent = %016X, name = '%s', type = '%d')"
                    .formatted(
                            entry.inode(),
                            entry.parent(),
                            entry.name(),
                            entry.type().number()));
        }
    }

    boolean hasRoot() {
        return root != null;
    }

    /**
     * Reconstructs the root from the newest entry, assuming that its change was the last. Each change stamps an entry
     * and the root alike.
     */
    private Entry rootOfLastChange() {
        Entry last = Entry.root(0, 0, 0);
        long highest = 0;
        for (Entry entry : entries.values()) {
            if (Long.compareUnsigned(entry.version(), last.version()) > 0) {
                last = entry;
            }
            highest = Long.compareUnsigned(entry.inode(), highest) > 0 ? entry.inode() : highest;
        }
        long version = Long.compareUnsigned(last.version(), highest) > 0 ? last.version() : highest;
        return Entry.root(version, last.writer(), last.mtime());
    }

    /** Returns the tree. It has version 0 if there was neither a root nor any other entry. */
    InodeTable finish() throws DamagedTreeException {
        InodeTable table = new InodeTable(root == null ? rootOfLastChange() : root);
        Map<Long, Map<FileName, Entry>> names = new HashMap<>();
        for (Entry entry : entries.values()) {
            checkParent(entry);
            Entry twin = names.computeIfAbsent(entry.parent(), inode -> new HashMap<>())
                    .put(entry.name(), entry);
            if (twin != null) {
                throw duplicate(twin, entry);
            }
            checkAge(entry, table.root());
            table.put(entry);
        }
        Entry lost = table.unreachable();
        if (lost != null) {
            throw damaged("directories contain each other (inode = %016X, parent = %016X, name = '%s')"
                    .formatted(lost.inode(), lost.parent(), lost.name()));
        }
        return table;
    }

    private void checkParent(Entry entry) throws DamagedTreeException {
        if (entry.parent() == Entry.ROOT_INODE) {
            return;
        }
        Entry parent = entries.get(entry.parent());
        if (parent == null) {
            throw damaged("missing directory inode (inode = %016X)".formatted(entry.parent()));
        }
        if (!parent.isDirectory()) {
            throw damaged("parent is not a directory (inode = %016X, parent = %016X, name = '%s')"
                    .formatted(entry.inode(), entry.parent(), entry.name()));
        }
    }

    private static void checkAge(Entry entry, Entry root) throws DamagedTreeException {
        if (Long.compareUnsigned(entry.inode(), root.version()) > 0) {
            throw damaged("inode is newer than the tree (inode = %016X, name = '%s', version of the tree = %s)"
                    .formatted(entry.inode(), entry.name(), Long.toUnsignedString(root.version())));
        }
    }

    private static DamagedTreeException duplicate(Entry a, Entry b) {
        return new DamagedTreeException(
                "found entry with duplicate name '%s' - A:(%s) vs. B:(%s)"
                        .formatted(a.name(), position(a), position(b)),
                ("in a copy of the database, rename one of them, then replace the database with the copy: 'UPDATE tree SET name ="
                                + " name || '.older' WHERE inode = %d'")
                        .formatted(Long.compareUnsigned(a.version(), b.version()) < 0 ? a.inode() : b.inode()));
    }

    private static String position(Entry entry) {
        return "inode = 0x%016X, parent = 0x%016X, v./mtime = 0x%X/0x%s"
                .formatted(entry.inode(), entry.parent(), entry.version(), Integer.toUnsignedString(entry.mtime()));
    }

    private static DamagedTreeException damaged(String reason) {
        return new DamagedTreeException(reason, DamagedTreeException.REMEDY);
    }
}
