package org.quorate.clusterfs.tree;

import java.security.MessageDigest;
import java.util.Arrays;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.Endian;

/** An immutable version of a file or directory (spec 60 §2.1). */
public final class Entry {
    /** The inode of the root, which is also its own parent. */
    public static final long ROOT_INODE = 0;

    private static final byte[] NO_DATA = {};

    /** The memory that an entry needs without its content, in bytes; measured with 262144 empty files. */
    public static final int OVERHEAD = 700;

    private final long inode;
    private final long parent;
    private final long version;
    private final int writer;
    private final int mtime;
    private final int size;
    private final EntryType type;
    private final FileName name;

    /** The content, unless it is spooled. */
    private byte[] data;

    /** Reads the content of a leader's entry that is not part of the tree yet. No other thread sees an entry before {@link #unspool}. */
    private @Nullable Supplier<byte[]> spooled;

    /** The digest, computed on first use. Several threads may compute the same value. */
    private @Nullable Checksum indexDigest;

    private Entry(
            long inode,
            long parent,
            long version,
            int writer,
            int mtime,
            int size,
            EntryType type,
            FileName name,
            byte[] data) {
        this.inode = inode;
        this.parent = parent;
        this.version = version;
        this.writer = writer;
        this.mtime = mtime;
        this.size = size;
        this.type = type;
        this.name = name;
        this.data = data;
    }

    public static Entry root(long version, int writer, int mtime) {
        return directory(ROOT_INODE, ROOT_INODE, version, writer, mtime, FileName.EMPTY);
    }

    public static Entry directory(long inode, long parent, long version, int writer, int mtime, FileName name) {
        return new Entry(inode, parent, version, writer, mtime, 0, EntryType.DIRECTORY, name, NO_DATA);
    }

    /**
     * Creates a regular file.
     *
     * @param data must not be modified afterwards
     */
    public static Entry file(long inode, long parent, long version, int writer, int mtime, FileName name, byte[] data) {
        return new Entry(inode, parent, version, writer, mtime, data.length, EntryType.FILE, name, data);
    }

    /** Returns a copy with the version, writer and mtime of a new change. */
    Entry touched(long newVersion, int newWriter, int newMtime) {
        return new Entry(inode, parent, newVersion, newWriter, newMtime, size, type, name, data());
    }

    Entry moved(long newParent, FileName newName) {
        return new Entry(inode, newParent, version, writer, mtime, size, type, newName, data());
    }

    /** Returns an equal entry whose content is in the spool. This entry must have data. */
    Entry spooledIn(ContentSpool spool) {
        Entry copy = withContent(size, NO_DATA);
        copy.indexDigest = indexDigest();
        copy.spooled = spool.put(data);
        return copy;
    }

    /** Returns whether the content is still in the spool, so that no other thread may read it. */
    public boolean isSpooled() {
        return spooled != null;
    }

    /** Brings a spooled content back into memory. */
    void unspool() {
        data = data();
        spooled = null;
    }

    Entry withContent(int newSize, byte[] newData) {
        return new Entry(inode, parent, version, writer, mtime, newSize, type, name, newData);
    }

    /**
     * Returns the inode, which is the root's version at creation. It is unsigned, never reused, and kept across
     * renames.
     */
    public long inode() {
        return inode;
    }

    /** Returns the inode of the parent directory. */
    public long parent() {
        return parent;
    }

    /** Returns the root's version at this entry's last change, unsigned. */
    public long version() {
        return version;
    }

    /** Returns the ID of the node that made the last change, unsigned. */
    public int writer() {
        return writer;
    }

    /** Returns the modification time in seconds since 1970, unsigned. */
    public int mtime() {
        return mtime;
    }

    /** Returns the size in bytes; 0 for a directory. */
    public int size() {
        return size;
    }

    public EntryType type() {
        return type;
    }

    public boolean isDirectory() {
        return type == EntryType.DIRECTORY;
    }

    public FileName name() {
        return name;
    }

    /** Returns a copy of up to {@code count} bytes starting at {@code offset}; empty beyond the end. */
    public byte[] read(int offset, int count) {
        if (offset < 0 || count < 0) {
            throw new IllegalArgumentException("cannot read " + count + " bytes at " + offset);
        }
        int available = Math.max(0, Math.min(count, size - offset));
        byte[] part = new byte[available];
        byte[] all = data();
        if (offset < all.length) {
            System.arraycopy(all, offset, part, 0, Math.min(available, all.length - offset));
        }
        return part;
    }

    /** Returns a copy of the whole content. */
    public byte[] content() {
        return read(0, size);
    }

    /** Returns whether there are bytes to hash, send and store. A file with a size but no data has none. */
    public boolean hasData() {
        return spooled != null || data.length > 0;
    }

    /** Returns the approximate memory use in bytes, including the structures that refer to the entry. */
    public long memory() {
        return OVERHEAD + 3L * name.length() + (spooled == null ? data.length : size);
    }

    /** Returns the internal array, which must not be modified or leave the package. */
    byte[] data() {
        return spooled == null ? data : spooled.get();
    }

    /** Returns the entry's digest in the index (spec 60 §4.4.1). It does not cover the inode. */
    public Checksum indexDigest() {
        Checksum known = indexDigest;
        if (known == null) {
            MessageDigest digest = Checksum.begin();
            hashInto(digest, false);
            known = Checksum.finish(digest);
            indexDigest = known;
        }
        return known;
    }

    /** Returns the checksum that shows whether a lock is unchanged. It also covers the inode (spec 60 §4.4.2). */
    public Checksum lockChecksum() {
        MessageDigest digest = Checksum.begin();
        hashInto(digest, true);
        return Checksum.finish(digest);
    }

    /** Hashes the bytes of spec 60 §4.4.1, or with the inode in front those of §4.4.2. */
    void hashInto(MessageDigest digest, boolean withInode) {
        byte[] fixed = new byte[37];
        Endian.LITTLE.putLong(fixed, 0, inode);
        Endian.LITTLE.putLong(fixed, 8, version);
        Endian.LITTLE.putInt(fixed, 16, writer);
        Endian.LITTLE.putInt(fixed, 20, mtime);
        Endian.LITTLE.putInt(fixed, 24, size);
        fixed[28] = (byte) type.number();
        Endian.LITTLE.putLong(fixed, 29, parent);
        if (withInode) {
            digest.update(fixed);
        } else {
            digest.update(fixed, 8, 29);
        }
        digest.update(name.bytes());
        digest.update(data());
    }

    /** Compares all fields that are hashed and stored. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Entry entry
                && inode == entry.inode
                && parent == entry.parent
                && version == entry.version
                && writer == entry.writer
                && mtime == entry.mtime
                && size == entry.size
                && type == entry.type
                && name.equals(entry.name)
                && Arrays.equals(data(), entry.data());
    }

    @Override
    public int hashCode() {
        return Long.hashCode(inode * 31 + version);
    }

    @Override
    public String toString() {
        return "%s '%s' (inode %016X, parent %016X, version %s, writer %s, mtime %s, size %d)"
                .formatted(
                        isDirectory() ? "directory" : "file",
                        name,
                        inode,
                        parent,
                        Long.toUnsignedString(version),
                        Integer.toUnsignedString(writer),
                        Integer.toUnsignedString(mtime),
                        size);
    }
}
