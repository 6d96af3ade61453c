package org.quorate.clusterfs.journal;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.ByteWriter;
import org.quorate.base.wire.Endian;
import org.quorate.clusterfs.message.Decoded;
import org.quorate.clusterfs.tree.ContentChange;
import org.quorate.clusterfs.tree.EntryType;
import org.quorate.clusterfs.tree.FileName;
import org.quorate.clusterfs.tree.TreePath;

/**
 * Encodes and decodes a change record. Numbers are big-endian; texts and contents are prefixed with their length (u32).
 *
 * <pre>
 * u64 version  u32 writer  u32 mtime   of the root after the change
 * u8  type of the version row          u8 kind
 * u32 count, each: u64 inode  path  u64 version  u32 writer  u32 mtime  content          before the change
 * u32 count, each: u64 inode  path  u8 type  u32 size                                    removed
 * u32 count, each: u64 inode  u64 parent  u64 version  u32 writer  u32 mtime  u8 type    written
 *                  u64 version before  directory  name  u32 size
 *                  u8 flags: 1 moved, 2 content
 *                  [path before]  [u32 kept at the beginning  u32 kept at the end  what is between]
 * </pre>
 *
 * <p>The kinds are 0 operation, 1 stored exchange, 2 flush marker, 4 logged exchange and 8 late flush marker. Earlier
 * releases read 4 and 8 as 0, and thereby replay the same tree.
 */
final class WalRecordCodec {
    private static final int MOVED = 1;
    private static final int CONTENT = 2;

    private WalRecordCodec() {}

    private static int flag(ChangeRecord.Kind kind) {
        return switch (kind) {
            case OPERATION -> 0;
            case STORED_EXCHANGE -> 1;
            case FLUSH -> 2;
            case LOGGED_EXCHANGE -> 4;
            case LATE_FLUSH -> 8;
        };
    }

    private static ChangeRecord.Kind kind(int flags) {
        for (ChangeRecord.Kind kind : ChangeRecord.Kind.values()) {
            if ((flags & flag(kind)) != 0) {
                return kind;
            }
        }
        return ChangeRecord.Kind.OPERATION;
    }

    static byte[] encode(ChangeRecord change) {
        ByteWriter out = new ByteWriter(Endian.BIG);
        out.u64(change.tree().version());
        out.u32(change.tree().writer());
        out.u32(change.tree().mtime());
        out.u8(change.rootType().number());
        out.u8(flag(change.kind()));
        out.u32(change.images().size());
        for (ChangeRecord.Image image : change.images()) {
            out.u64(image.inode());
            out.sized(image.path().bytes());
            out.u64(image.version());
            out.u32(image.writer());
            out.u32(image.mtime());
            out.sized(image.content());
        }
        out.u32(change.removed().size());
        for (ChangeRecord.Removed removed : change.removed()) {
            out.u64(removed.inode());
            out.sized(removed.path().bytes());
            out.u8(removed.type().number());
            out.u32(removed.size());
        }
        out.u32(change.written().size());
        for (ChangeRecord.Written written : change.written()) {
            write(out, written);
        }
        return out.toBytes();
    }

    private static void write(ByteWriter out, ChangeRecord.Written written) {
        out.u64(written.inode());
        out.u64(written.parent());
        out.u64(written.version());
        out.u32(written.writer());
        out.u32(written.mtime());
        out.u8(written.type().number());
        out.u64(written.before());
        out.sized(written.directory().bytes());
        out.sized(written.name().bytes());
        out.u32(written.size());
        TreePath from = written.from();
        ContentChange content = written.content();
        out.u8((from == null ? 0 : MOVED) | (content == null ? 0 : CONTENT));
        if (from != null) {
            out.sized(from.bytes());
        }
        if (content != null) {
            out.u32(content.prefix());
            out.u32(content.suffix());
            out.sized(content.middle());
        }
    }

    static Decoded<ChangeRecord> decode(byte[] bytes) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            TreeVersion tree = new TreeVersion(in.readLong(), in.readInt(), in.readInt());
            EntryType rootType = type(in);
            ChangeRecord.Kind kind = kind(in.readUnsignedByte());
            List<ChangeRecord.Image> images = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                images.add(new ChangeRecord.Image(
                        in.readLong(), path(in), in.readLong(), in.readInt(), in.readInt(), bytes(in)));
            }
            if (kind == ChangeRecord.Kind.LATE_FLUSH && images.size() != 1) {
                return Decoded.malformed("a late flush marker with " + images.size() + " images");
            }
            List<ChangeRecord.Removed> removed = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                removed.add(new ChangeRecord.Removed(in.readLong(), path(in), type(in), in.readInt()));
            }
            List<ChangeRecord.Written> written = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                written.add(written(in));
            }
            return in.available() == 0
                    ? Decoded.of(new ChangeRecord(tree, rootType, kind, images, removed, written))
                    : Decoded.malformed(in.available() + " trailing bytes after the record");
        } catch (IOException shorter) {
            return Decoded.malformed(String.valueOf(shorter.getMessage()));
        }
    }

    private static ChangeRecord.Written written(DataInputStream in) throws IOException {
        long inode = in.readLong();
        long parent = in.readLong();
        long version = in.readLong();
        int writer = in.readInt();
        int mtime = in.readInt();
        EntryType type = type(in);
        long before = in.readLong();
        TreePath directory = path(in);
        FileName name = FileName.of(bytes(in));
        int size = in.readInt();
        int flags = in.readUnsignedByte();
        @Nullable TreePath from = (flags & MOVED) == 0 ? null : path(in);
        @Nullable
        ContentChange content =
                (flags & CONTENT) == 0 ? null : new ContentChange(in.readInt(), in.readInt(), bytes(in));
        return new ChangeRecord.Written(
                inode, parent, version, writer, mtime, type, before, from, directory, name, size, content);
    }

    private static EntryType type(DataInputStream in) throws IOException {
        int number = in.readUnsignedByte();
        EntryType type = EntryType.ofNumber(number);
        if (type == null) {
            throw new IOException("an entry of unknown type " + number);
        }
        return type;
    }

    private static TreePath path(DataInputStream in) throws IOException {
        return TreePath.of(bytes(in));
    }

    private static byte[] bytes(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > in.available()) {
            throw new IOException("a length of %s exceeds the %d remaining bytes"
                    .formatted(Integer.toUnsignedString(length), in.available()));
        }
        return in.readNBytes(length);
    }
}
