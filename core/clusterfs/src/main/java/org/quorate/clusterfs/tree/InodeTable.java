package org.quorate.clusterfs.tree;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Holds all entries by inode, and the names in each directory. */
final class InodeTable {
    /** The entries in ascending unsigned order of inode, which the index and the checksum require. */
    private final TreeMap<Long, Entry> entries = new TreeMap<>(Long::compareUnsigned);

    private final Map<Long, TreeMap<FileName, Entry>> directories = new HashMap<>();
    private Entry root;
    private long bytes;
    private long memory;
    private long fingerprint;
    private boolean keepsFingerprint;

    InodeTable(Entry root) {
        this.root = root;
        entries.put(Entry.ROOT_INODE, root);
    }

    Entry root() {
        return root;
    }

    void setRoot(Entry root) {
        toggle(this.root);
        toggle(root);
        this.root = root;
        entries.put(Entry.ROOT_INODE, root);
    }

    @Nullable
    Entry byInode(long inode) {
        return entries.get(inode);
    }

    /** Returns the entry at a path, or null. The lookup passes only through directories. */
    @Nullable
    Entry find(TreePath path) {
        Entry entry = root();
        for (FileName name : path.names()) {
            Entry child = entry.isDirectory() ? child(entry, name) : null;
            if (child == null) {
                return null;
            }
            entry = child;
        }
        return entry;
    }

    @Nullable
    Entry child(Entry directory, FileName name) {
        TreeMap<FileName, Entry> children = directories.get(directory.inode());
        return children == null ? null : children.get(name);
    }

    /** Returns the children of a directory, ordered by name. */
    Collection<Entry> children(Entry directory) {
        TreeMap<FileName, Entry> children = directories.get(directory.inode());
        return children == null ? Collections.emptyList() : Collections.unmodifiableCollection(children.values());
    }

    boolean hasChildren(Entry directory) {
        return directories.containsKey(directory.inode());
    }

    /** Adds an entry, or replaces the older entry with the same inode, which may have had another path. */
    void put(Entry entry) {
        Entry before = entries.put(entry.inode(), entry);
        toggle(entry);
        if (before != null) {
            toggle(before);
            bytes -= before.size();
            memory -= before.memory();
            if (before.parent() != entry.parent() || !before.name().equals(entry.name())) {
                unlink(before);
            }
        }
        directories.computeIfAbsent(entry.parent(), inode -> new TreeMap<>()).put(entry.name(), entry);
        bytes += entry.size();
        memory += entry.memory();
    }

    void remove(long inode) {
        Entry entry = entries.remove(inode);
        if (entry == null) {
            return;
        }
        toggle(entry);
        bytes -= entry.size();
        memory -= entry.memory();
        unlink(entry);
    }

    private void unlink(Entry entry) {
        TreeMap<FileName, Entry> siblings = directories.get(entry.parent());
        if (siblings != null && siblings.remove(entry.name(), entry) && siblings.isEmpty()) {
            directories.remove(entry.parent());
        }
    }

    /** Returns all entries, including the root, in ascending order of inode. */
    Collection<Entry> ascending() {
        return Collections.unmodifiableCollection(entries.values());
    }

    NavigableMap<Long, Entry> byInode() {
        return Collections.unmodifiableNavigableMap(entries);
    }

    /** See {@link Tree#fingerprint}. */
    long fingerprint() {
        if (!keepsFingerprint) {
            keepsFingerprint = true;
            fingerprint = 0;
            entries.values().forEach(this::toggle);
        }
        return fingerprint;
    }

    void forgetFingerprint() {
        keepsFingerprint = false;
    }

    private void toggle(Entry entry) {
        if (keepsFingerprint) {
            fingerprint ^= entry.indexDigest().firstWord() + entry.inode();
        }
    }

    /** Returns the sum of all sizes. */
    long bytes() {
        return bytes;
    }

    /** Returns the approximate memory use of all entries, in bytes. */
    long memory() {
        return memory;
    }

    /** Returns an entry that no path leads to because its parent directories form a cycle, or null if there is none. */
    @Nullable
    Entry unreachable() {
        Set<Long> reached = new HashSet<>();
        Deque<Entry> open = new ArrayDeque<>();
        open.add(root());
        while (!open.isEmpty()) {
            Entry entry = open.remove();
            if (reached.add(entry.inode())) {
                open.addAll(children(entry));
            }
        }
        return entries.values().stream()
                .filter(entry -> !reached.contains(entry.inode()))
                .findFirst()
                .orElse(null);
    }
}
