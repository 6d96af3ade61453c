package org.quorate.clusterfs.journal;

import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.Endian;
import org.quorate.clusterfs.message.Decoded;

/**
 * A parsed file of the write-ahead log: a header followed by records. Numbers are big-endian.
 *
 * <pre>
 * header   off size                                     record   off size
 *            0    8 "QUOCHNGS"                                     0    4 "QREC"
 *            8    4 format, 1                                      4    4 length of what follows the head
 *           12    4 0                                              8    4 CRC32C
 *           16    8 number of the segment                         12    8 bytes of the segment known to be on the disk
 *           24    8 version of the tree at its beginning          20      the change ({@link WalRecordCodec})
 *           32    4 writer, 36 4 mtime of that
 *           40    4 offset from which the previous segment's records were moved here, or 0
 *           44    4 CRC32C of all before
 * </pre>
 *
 * <p>A record's CRC covers the segment's number, the record's offset, its length and everything after the CRC. A copy of a record
 * at another offset, in another segment or inside the content of a file is therefore not mistaken for a record.
 *
 * <p>Later records distinguish corruption from a torn write. A killed process leaves part of its last record, and a power failure
 * may lose anything that was not known to be on disk. Neither counts as corruption.
 */
public final class Segment {
    /** The length of the header, in bytes. */
    public static final int HEADER = 48;

    /** The length of the part of a record that gives its length, in bytes. */
    public static final int RECORD_HEAD = 12;

    private static final int SYNCED = 8;
    private static final int FORMAT = 1;
    private static final long MAGIC = 0x51554F43_484E4753L;
    private static final int RECORD_MAGIC = 0x51524543;

    /** A record and its offsets in the segment. */
    public record Placed(ChangeRecord change, long start, long end, long synced) {}

    /**
     * A range of bytes between two records that is not a valid record.
     *
     * @param before the number of records that precede it
     * @param isDamage whether the bytes were known to be on disk, which means that they once were valid records
     */
    public record Gap(long start, long end, int before, boolean isDamage) {}

    private final long number;
    private final TreeVersion base;
    private final long movedFrom;
    private final List<Placed> records;
    private final List<Gap> gaps;
    private final long end;
    private final long length;

    private Segment(
            long number,
            TreeVersion base,
            long movedFrom,
            List<Placed> records,
            List<Gap> gaps,
            long end,
            long length) {
        this.number = number;
        this.base = base;
        this.movedFrom = movedFrom;
        this.records = records;
        this.gaps = gaps;
        this.end = end;
        this.length = length;
    }

    /** Returns the header of a new segment that takes no records from the previous one. */
    public static byte[] header(long number, TreeVersion base) {
        return header(number, base, 0);
    }

    /**
     * Returns the header of a new segment.
     *
     * @param movedFrom the offset from which the previous segment's records are moved into this one, or 0
     */
    public static byte[] header(long number, TreeVersion base, int movedFrom) {
        byte[] header = new byte[HEADER];
        Endian.BIG.putLong(header, 0, MAGIC);
        Endian.BIG.putInt(header, 8, FORMAT);
        Endian.BIG.putLong(header, 16, number);
        Endian.BIG.putLong(header, 24, base.version());
        Endian.BIG.putInt(header, 32, base.writer());
        Endian.BIG.putInt(header, 36, base.mtime());
        Endian.BIG.putInt(header, 40, movedFrom);
        Endian.BIG.putInt(header, 44, checksum(header));
        return header;
    }

    private static int checksum(byte[] header) {
        CRC32C crc = new CRC32C();
        crc.update(header, 0, 44);
        return (int) crc.getValue();
    }

    /**
     * Encodes a record for the offset {@code place} of the segment.
     *
     * @param synced how many bytes of the segment are known to be on disk
     */
    public static byte[] record(long number, long place, long synced, ChangeRecord change) {
        byte[] body = WalRecordCodec.encode(change);
        byte[] record = new byte[RECORD_HEAD + SYNCED + body.length];
        Endian.BIG.putInt(record, 0, RECORD_MAGIC);
        Endian.BIG.putInt(record, 4, record.length - RECORD_HEAD);
        Endian.BIG.putLong(record, RECORD_HEAD, synced);
        System.arraycopy(body, 0, record, RECORD_HEAD + SYNCED, body.length);
        Endian.BIG.putInt(record, 8, checksum(number, place, record, 0, record.length));
        return record;
    }

    /** Returns the length in bytes of the record that begins with these {@link #RECORD_HEAD} bytes. */
    public static long recordLength(byte[] head) {
        return RECORD_HEAD + Integer.toUnsignedLong(Endian.BIG.getInt(head, 4));
    }

    /** Returns whether the bytes are the record that was written at this place. */
    public static boolean isIntact(byte[] record, long number, long place) {
        return Endian.BIG.getInt(record, 8) == checksum(number, place, record, 0, record.length);
    }

    /** Changes an encoded record, so that it is valid at a place in a new segment. */
    public static void relocate(byte[] record, long number, long place) {
        Endian.BIG.putLong(record, RECORD_HEAD, 0);
        Endian.BIG.putInt(record, 8, checksum(number, place, record, 0, record.length));
    }

    private static int checksum(long number, long place, byte[] bytes, int start, int end) {
        byte[] where = new byte[20];
        Endian.BIG.putLong(where, 0, number);
        Endian.BIG.putLong(where, 8, place);
        Endian.BIG.putInt(where, 16, end - start);
        CRC32C crc = new CRC32C();
        crc.update(where);
        crc.update(bytes, start + RECORD_HEAD, end - start - RECORD_HEAD);
        return (int) crc.getValue();
    }

    /** Parses a segment. The result is malformed only if the header is invalid. */
    public static Decoded<Segment> read(byte[] bytes) {
        if (bytes.length < HEADER || Endian.BIG.getLong(bytes, 0) != MAGIC) {
            return Decoded.malformed("it does not start with the header of a write-ahead log segment");
        }
        int format = Endian.BIG.getInt(bytes, 8);
        if (format != FORMAT) {
            return Decoded.malformed(
                    "it has format %s, but this release supports only format %d; a newer release wrote it"
                            .formatted(Integer.toUnsignedString(format), FORMAT));
        }
        if (Endian.BIG.getInt(bytes, 44) != checksum(bytes)) {
            return Decoded.malformed("its header is damaged");
        }
        long number = Endian.BIG.getLong(bytes, 16);
        TreeVersion base = new TreeVersion(
                Endian.BIG.getLong(bytes, 24), Endian.BIG.getInt(bytes, 32), Endian.BIG.getInt(bytes, 36));
        return Decoded.of(readRecords(bytes, number, base));
    }

    private static Segment readRecords(byte[] bytes, long number, TreeVersion base) {
        List<Placed> records = new ArrayList<>();
        List<Gap> gaps = new ArrayList<>();
        int end = HEADER;
        for (int at = HEADER; at < bytes.length; at++) {
            Placed placed = recordAt(bytes, at, number);
            if (placed != null) {
                if (at > end) {
                    gaps.add(new Gap(end, at, records.size(), false));
                }
                records.add(placed);
                end = (int) placed.end();
                at = end - 1;
            }
        }
        List<Gap> judged = new ArrayList<>();
        for (Gap gap : gaps) {
            boolean wasOnDisk = records.subList(gap.before(), records.size()).stream()
                    .anyMatch(later -> Long.compareUnsigned(later.synced(), gap.start()) > 0);
            judged.add(new Gap(gap.start(), gap.end(), gap.before(), wasOnDisk));
        }
        return new Segment(number, base, Endian.BIG.getInt(bytes, 40), records, judged, end, bytes.length);
    }

    private static @Nullable Placed recordAt(byte[] bytes, int at, long number) {
        if (bytes.length - at < RECORD_HEAD + SYNCED || Endian.BIG.getInt(bytes, at) != RECORD_MAGIC) {
            return null;
        }
        int length = Endian.BIG.getInt(bytes, at + 4);
        if (length < SYNCED || length > bytes.length - at - RECORD_HEAD) {
            return null;
        }
        int end = at + RECORD_HEAD + length;
        if (Endian.BIG.getInt(bytes, at + 8) != checksum(number, at, bytes, at, end)) {
            return null;
        }
        byte[] body = new byte[length - SYNCED];
        System.arraycopy(bytes, at + RECORD_HEAD + SYNCED, body, 0, body.length);
        return switch (WalRecordCodec.decode(body)) {
            case Decoded.Malformed<ChangeRecord> malformed -> null;
            case Decoded.Value<ChangeRecord>(ChangeRecord change) ->
                new Placed(change, at, end, Endian.BIG.getLong(bytes, at + RECORD_HEAD));
        };
    }

    /** Returns this segment without the records that were moved to the next one. A crash can leave them in both. */
    public Segment withoutRecordsIn(Segment next) {
        long cut = next.movedFrom;
        if (next.number != number + 1 || cut == 0 || cut >= end) {
            return this;
        }
        return new Segment(
                number,
                base,
                movedFrom,
                records.stream().filter(each -> each.end() <= cut).toList(),
                gaps.stream().filter(each -> each.end() < cut).toList(),
                cut,
                cut);
    }

    public long number() {
        return number;
    }

    /** Returns the version of the tree before the first record. */
    public TreeVersion base() {
        return base;
    }

    public List<Placed> records() {
        return records;
    }

    /** Returns the gaps in order. Each gap is followed by a record. */
    public List<Gap> gaps() {
        return gaps;
    }

    /** Returns the offset at which the last record ends. Any bytes after it belong to a torn record. */
    public long end() {
        return end;
    }

    /** Returns the length of the file, in bytes. */
    public long length() {
        return length;
    }

    /** Returns the version of the tree after the last record. */
    public TreeVersion last() {
        return records.isEmpty() ? base : records.getLast().change().tree();
    }
}
