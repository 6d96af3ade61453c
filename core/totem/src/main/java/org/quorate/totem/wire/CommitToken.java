package org.quorate.totem.wire;

import org.quorate.base.RingId;
import org.quorate.base.wire.Endian;

/**
 * The commit token, which travels twice around the ring that is being formed (spec 20 §2.7). The first pass collects
 * each member's state from its old ring, and the second distributes it to all members.
 *
 * <pre>
 * 13 u32 token_seq
 * 17 u32 ring rep, 21 u64 ring seq
 * 29 u32 retrans_flg      0
 * 33 i32 memb_index       entries filled
 * 37 i32 addr_entries n
 * 41 n × u32 addr         ascending: the ring order
 *    n × { u32 ring rep, u64 ring seq, u32 aru, u32 high_delivered, u32 received_flg }
 *    n × u64 incarnation, only if every member has one
 * </pre>
 *
 * <p>The incarnations are a Quorate extension that is never sent to corosync.
 */
public final class CommitToken {
    private static final int TOKEN_SEQ_AT = 13;
    private static final int RING_REP_AT = 17;
    private static final int RETRANS_FLAG_AT = 29;
    private static final int MEMB_INDEX_AT = 33;
    private static final int ADDR_COUNT_AT = 37;
    private static final int ADDR_AT = 41;
    private static final int ENTRY_BYTES = 24;

    /** The size of the largest commit token that this node sends, in bytes. */
    public static final int MAX_BYTES = ADDR_AT + MembJoin.MAX_PROCESSORS * (4 + ENTRY_BYTES + Long.BYTES);

    public final TotemHeader header = new TotemHeader();
    public int tokenSeq;
    public RingId ringId = RingId.NONE;
    public int retransFlag;
    public int membIndex;
    public int[] addr = {};
    public Entry[] entries = {};

    /** The incarnation of each member in the order of {@link #addr}; empty if one of them has none. */
    public long[] incarnations = {};

    /** One member's state from its old ring. It is all zeros until the member fills it in. */
    public static final class Entry {
        public RingId ringId = RingId.NONE;
        public int aru;
        public int highDelivered;
        public int receivedFlag;
    }

    public DecodeResult decode(byte[] buffer, int offset, int length, Endian order) {
        if (length < ADDR_AT) {
            return DecodeResult.TOO_SHORT;
        }
        int count = order.getInt(buffer, offset + ADDR_COUNT_AT);
        int index = order.getInt(buffer, offset + MEMB_INDEX_AT);
        if (count < 0 || count > MembJoin.MAX_PROCESSORS || index < 0 || index > count) {
            return DecodeResult.CORRUPT;
        }
        if (length < ADDR_AT + count * (4 + ENTRY_BYTES)) {
            return DecodeResult.TOO_SHORT;
        }
        header.decode(buffer, offset, order);
        tokenSeq = order.getInt(buffer, offset + TOKEN_SEQ_AT);
        ringId = ringIdAt(buffer, offset + RING_REP_AT, order);
        retransFlag = order.getInt(buffer, offset + RETRANS_FLAG_AT);
        membIndex = index;
        addr = new int[count];
        entries = new Entry[count];
        int entriesAt = offset + ADDR_AT + 4 * count;
        for (int i = 0; i < count; i++) {
            addr[i] = order.getInt(buffer, offset + ADDR_AT + 4 * i);
            entries[i] = decodeEntry(buffer, entriesAt + ENTRY_BYTES * i, order);
        }
        int end = ADDR_AT + count * (4 + ENTRY_BYTES);
        incarnations = new long[length == end + count * Long.BYTES ? count : 0];
        for (int i = 0; i < incarnations.length; i++) {
            incarnations[i] = order.getLong(buffer, offset + end + Long.BYTES * i);
        }
        return DecodeResult.VALID;
    }

    /** Returns the bytes written, at most {@link #MAX_BYTES}. */
    public int encode(byte[] buffer, int offset) {
        Endian le = Endian.LITTLE;
        header.encode(buffer, offset, MessageType.MEMB_COMMIT_TOKEN);
        le.putInt(buffer, offset + TOKEN_SEQ_AT, tokenSeq);
        putRingId(buffer, offset + RING_REP_AT, ringId);
        le.putInt(buffer, offset + RETRANS_FLAG_AT, retransFlag);
        le.putInt(buffer, offset + MEMB_INDEX_AT, membIndex);
        le.putInt(buffer, offset + ADDR_COUNT_AT, addr.length);
        int entriesAt = offset + ADDR_AT + 4 * addr.length;
        for (int i = 0; i < addr.length; i++) {
            le.putInt(buffer, offset + ADDR_AT + 4 * i, addr[i]);
            Entry entry = entries[i];
            int at = entriesAt + ENTRY_BYTES * i;
            putRingId(buffer, at, entry.ringId);
            le.putInt(buffer, at + 12, entry.aru);
            le.putInt(buffer, at + 16, entry.highDelivered);
            le.putInt(buffer, at + 20, entry.receivedFlag);
        }
        int end = ADDR_AT + addr.length * (4 + ENTRY_BYTES);
        for (int i = 0; i < incarnations.length; i++) {
            le.putLong(buffer, offset + end + Long.BYTES * i, incarnations[i]);
        }
        return end + incarnations.length * Long.BYTES;
    }

    /** Creates a token in which all entries are empty (spec 20 §4.5). */
    public static CommitToken create(RingId ring, int[] members) {
        CommitToken token = new CommitToken();
        token.ringId = ring;
        token.addr = members;
        token.entries = new Entry[members.length];
        for (int i = 0; i < members.length; i++) {
            token.entries[i] = new Entry();
        }
        return token;
    }

    /**
     * Returns whether the members are in strictly ascending order and the representative is the lowest, as in every
     * token from a correct node.
     */
    public boolean isWellFormed() {
        if (addr.length == 0 || addr[0] == 0 || addr[0] != ringId.rep()) {
            return false;
        }
        for (int i = 1; i < addr.length; i++) {
            if (Integer.compareUnsigned(addr[i - 1], addr[i]) >= 0) {
                return false;
            }
        }
        return ringId.seq() >= 0 && ringId.seq() < MembJoin.RING_SEQ_LIMIT;
    }

    /** Returns the position of a node in the ring order, or -1 if it is not a member. */
    public int indexOf(int nodeId) {
        for (int i = 0; i < addr.length; i++) {
            if (addr[i] == nodeId) {
                return i;
            }
        }
        return -1;
    }

    private static Entry decodeEntry(byte[] buffer, int at, Endian order) {
        Entry entry = new Entry();
        // An unfilled entry is never byte-swapped (spec 20 §2.9). It may hold zeros or garbage, and nothing reads it.
        Endian effective = order.getInt(buffer, at) == 0 ? Endian.LITTLE : order;
        entry.ringId = ringIdAt(buffer, at, effective);
        entry.aru = effective.getInt(buffer, at + 12);
        entry.highDelivered = effective.getInt(buffer, at + 16);
        entry.receivedFlag = effective.getInt(buffer, at + 20);
        return entry;
    }

    private static RingId ringIdAt(byte[] buffer, int at, Endian order) {
        return new RingId(order.getInt(buffer, at), order.getLong(buffer, at + 4));
    }

    private static void putRingId(byte[] buffer, int at, RingId ring) {
        Endian.LITTLE.putInt(buffer, at, ring.rep());
        Endian.LITTLE.putLong(buffer, at + 4, ring.seq());
    }
}
