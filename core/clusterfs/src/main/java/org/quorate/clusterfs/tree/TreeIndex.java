package org.quorate.clusterfs.tree;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.Endian;

/**
 * Holds a digest of each entry of a tree. It is the state that nodes exchange to find what they lack (spec 60 §4.4).
 *
 * <pre>
 * off size
 *   0    8 version (root)
 *   8    8 largest inode
 *  16    4 writer (root)
 *  20    4 mtime (root)
 *  24    4 number of entries n, the root counted
 *  28    4 length in bytes: 32 + 40 n
 *  32 40 n entries ascending by inode: 8 inode, 32 digest
 * </pre>
 */
public final class TreeIndex {
    private static final int HEADER = 32;
    /** The number of entries in a new node's tree: the root and the imported {@code corosync.conf}. */
    private static final int NOTHING_OF_ITS_OWN = 2;

    private static final int ENTRY = 8 + Checksum.LENGTH;

    private final byte[] bytes;

    private TreeIndex(byte[] bytes) {
        this.bytes = bytes;
    }

    static TreeIndex of(InodeTable table) {
        Collection<Entry> entries = table.ascending();
        Entry root = table.root();
        byte[] bytes = new byte[HEADER + ENTRY * entries.size()];
        Endian.LITTLE.putLong(bytes, 0, root.version());
        Endian.LITTLE.putInt(bytes, 16, root.writer());
        Endian.LITTLE.putInt(bytes, 20, root.mtime());
        Endian.LITTLE.putInt(bytes, 24, entries.size());
        Endian.LITTLE.putInt(bytes, 28, bytes.length);
        int offset = HEADER;
        for (Entry entry : entries) {
            Endian.LITTLE.putLong(bytes, 8, entry.inode());
            Endian.LITTLE.putLong(bytes, offset, entry.inode());
            entry.indexDigest().copyTo(bytes, offset + 8);
            offset += ENTRY;
        }
        return new TreeIndex(bytes);
    }

    /** Returns pmxcfs's error text if the bytes are not a valid index, or null if they are. */
    public static @Nullable String fault(byte[] bytes) {
        if (bytes.length < HEADER) {
            return "received short memdb index (len < sizeof(memdb_index_t))";
        }
        if (Endian.LITTLE.getInt(bytes, 28) != bytes.length) {
            return "received mailformed memdb index (len != idx->bytes)";
        }
        long entries = Integer.toUnsignedLong(Endian.LITTLE.getInt(bytes, 24));
        if (bytes.length != HEADER + ENTRY * entries) {
            return "memdb index contains wrong number of bytes";
        }
        return entries == 0 ? "memdb index has no entires" : null;
    }

    /**
     * Decodes the output of {@link #encode()}.
     *
     * @throws IllegalArgumentException if {@link #fault} reports an error
     */
    public static TreeIndex decode(byte[] bytes) {
        String fault = fault(bytes);
        if (fault != null) {
            throw new IllegalArgumentException(fault);
        }
        return new TreeIndex(bytes.clone());
    }

    /** Returns the same entries under version 0, with which a member loses the leader election against any other. */
    public TreeIndex demoted() {
        byte[] copy = bytes.clone();
        Endian.LITTLE.putLong(copy, 0, 0);
        return new TreeIndex(copy);
    }

    /** Returns whether the tree has more entries than that of a new node. */
    public boolean hasOwnEntries() {
        return size() > NOTHING_OF_ITS_OWN;
    }

    public byte[] encode() {
        return bytes.clone();
    }

    /** Returns the version of the tree, unsigned. */
    public long version() {
        return Endian.LITTLE.getLong(bytes, 0);
    }

    /** Returns the largest inode, unsigned. */
    public long lastInode() {
        return Endian.LITTLE.getLong(bytes, 8);
    }

    public int writer() {
        return Endian.LITTLE.getInt(bytes, 16);
    }

    /** Returns the root's mtime in seconds, unsigned. */
    public int mtime() {
        return Endian.LITTLE.getInt(bytes, 20);
    }

    /** Returns the number of entries, including the root. */
    public int size() {
        return (bytes.length - HEADER) / ENTRY;
    }

    public long inode(int position) {
        return Endian.LITTLE.getLong(bytes, HEADER + ENTRY * position);
    }

    public Checksum digest(int position) {
        return Checksum.at(bytes, HEADER + ENTRY * position + 8);
    }

    /** Returns the {@linkplain Tree#fingerprint fingerprint} of the tree that has this index. */
    public long fingerprint() {
        long fingerprint = 0;
        for (int i = 0; i < size(); i++) {
            fingerprint ^= digest(i).firstWord() + inode(i);
        }
        return fingerprint;
    }

    /** Returns the inodes of this index that {@code other} lacks or has with a different digest. */
    public List<Long> differingFrom(TreeIndex other) {
        Map<Long, Checksum> theirs = other.digests();
        List<Long> inodes = new ArrayList<>();
        for (int i = 0; i < size(); i++) {
            if (!Objects.equals(digest(i), theirs.get(inode(i)))) {
                inodes.add(inode(i));
            }
        }
        return inodes;
    }

    /** Returns the inodes of this index that {@code other} lacks. */
    public List<Long> missingIn(TreeIndex other) {
        Map<Long, Checksum> theirs = other.digests();
        List<Long> inodes = new ArrayList<>();
        for (int i = 0; i < size(); i++) {
            if (!theirs.containsKey(inode(i))) {
                inodes.add(inode(i));
            }
        }
        return inodes;
    }

    /**
     * Returns whether the two trees cannot belong to one cluster: both have more than a new node
     * gets by itself, and they have none in common. An entry's digest covers its time, writer and content, so
     * trees with a common origin share every entry that has not changed since.
     */
    public boolean isForeignTo(TreeIndex other) {
        return !mayBeNew() && !other.mayBeNew() && differingFrom(other).size() == size();
    }

    /** An index has no names, so a tree with one more entry is taken for a new one with a cluster ID if its numbers are those of such a tree. */
    private boolean mayBeNew() {
        return !hasOwnEntries()
                || (size() == NOTHING_OF_ITS_OWN + 1
                        && version() == ClusterId.FIRST_VERSION
                        && lastInode() == version() - 1);
    }

    private Map<Long, Checksum> digests() {
        Map<Long, Checksum> digests = new HashMap<>();
        for (int i = 0; i < size(); i++) {
            digests.put(inode(i), digest(i));
        }
        return digests;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TreeIndex index && Arrays.equals(bytes, index.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        return "version %s, %d entries".formatted(Long.toUnsignedString(version()), size());
    }
}
