package org.quorate.totem.wire;

import org.quorate.base.RingId;
import org.quorate.base.wire.Endian;

/**
 * The token (spec 20 §2.3). One instance is reused for all decoding and encoding, so a visit allocates nothing.
 *
 * <pre>
 * 13 u32 seq            highest message number assigned
 * 17 u32 token_seq      +1 at every hop
 * 21 u32 aru            all received up to
 * 25 u32 aru_addr       who lowered aru, 0 for nobody
 * 29 u32 ring rep, 33 u64 ring seq
 * 41 u32 backlog
 * 45 u32 fcc            multicasts of the last rotation
 * 49 i32 retrans_flg
 * 53 i32 rtr_list_entries n
 * 57 n × { u32 ring rep, u64 ring seq, u32 seq }
 * </pre>
 *
 * <p>Among Quorate nodes a trailer may follow: the byte {@code Q}, u16 {@link #carriers}, and an {@link AckBundle} (spec 60 §4.10).
 */
public final class OrfToken {
    /** The maximum number of retransmit requests in one token. */
    public static final int MAX_REQUESTS = 30;

    /** The size of the largest token that is accepted, in bytes. */
    public static final int MAX_ACCEPTED_BYTES = 1500;

    private static final int SEQ_AT = 13;
    private static final int TOKEN_SEQ_AT = 17;
    private static final int ARU_AT = 21;
    private static final int ARU_ADDR_AT = 25;
    private static final int RING_REP_AT = 29;
    private static final int RING_SEQ_AT = 33;
    private static final int BACKLOG_AT = 41;
    private static final int FCC_AT = 45;
    private static final int RETRANS_FLAG_AT = 49;
    private static final int REQUEST_COUNT_AT = 53;
    private static final int REQUESTS_AT = 57;
    private static final int REQUEST_BYTES = 16;
    private static final byte TRAILER_MARK = 'Q';
    private static final int TRAILER_HEADER_BYTES = 3;

    /** The size of the largest token that this node sends, in bytes. */
    public static final int MAX_BYTES =
            REQUESTS_AT + MAX_REQUESTS * REQUEST_BYTES + TRAILER_HEADER_BYTES + AckBundle.MAX_BYTES;

    public final TotemHeader header = new TotemHeader();
    public int seq;
    public int tokenSeq;
    public int aru;
    public int aruAddr;
    public int ringRep;
    public long ringSeq;
    public int backlog;
    public int fcc;
    public int retransFlag;

    /** How many members in a row have shown that they carry acknowledgements. Other software drops the trailer, and so resets this. */
    public int carriers;

    public final AckBundle acks = new AckBundle();

    private int requestCount;
    private final int[] requestRep = new int[MAX_REQUESTS];
    private final long[] requestRingSeq = new long[MAX_REQUESTS];
    private final int[] requestSeq = new int[MAX_REQUESTS];

    public DecodeResult decode(byte[] buffer, int offset, int length, Endian order) {
        if (length < REQUESTS_AT) {
            return DecodeResult.TOO_SHORT;
        }
        if (length > MAX_ACCEPTED_BYTES) {
            return DecodeResult.TOO_LONG;
        }
        int count = order.getInt(buffer, offset + REQUEST_COUNT_AT);
        if (count < 0 || count > MAX_REQUESTS) {
            return DecodeResult.CORRUPT;
        }
        if (length < REQUESTS_AT + count * REQUEST_BYTES) {
            return DecodeResult.TOO_SHORT;
        }
        header.decode(buffer, offset, order);
        seq = order.getInt(buffer, offset + SEQ_AT);
        tokenSeq = order.getInt(buffer, offset + TOKEN_SEQ_AT);
        aru = order.getInt(buffer, offset + ARU_AT);
        aruAddr = order.getInt(buffer, offset + ARU_ADDR_AT);
        ringRep = order.getInt(buffer, offset + RING_REP_AT);
        ringSeq = order.getLong(buffer, offset + RING_SEQ_AT);
        backlog = order.getInt(buffer, offset + BACKLOG_AT);
        fcc = order.getInt(buffer, offset + FCC_AT);
        retransFlag = order.getInt(buffer, offset + RETRANS_FLAG_AT);
        requestCount = count;
        for (int i = 0, at = offset + REQUESTS_AT; i < count; i++, at += REQUEST_BYTES) {
            requestRep[i] = order.getInt(buffer, at);
            requestRingSeq[i] = order.getLong(buffer, at + 4);
            requestSeq[i] = order.getInt(buffer, at + 12);
        }
        dropTrailer();
        int trailer = offset + trailerOffset();
        if (length >= acksOffset() && buffer[trailer] == TRAILER_MARK) {
            carriers = Endian.LITTLE.getU16(buffer, trailer + 1);
            acks.decode(buffer, offset + acksOffset(), length - acksOffset());
        }
        return DecodeResult.VALID;
    }

    private int trailerOffset() {
        return REQUESTS_AT + requestCount * REQUEST_BYTES;
    }

    /** Returns where the acknowledgements begin in the encoded token, if it has any. */
    public int acksOffset() {
        return trailerOffset() + TRAILER_HEADER_BYTES;
    }

    public void dropTrailer() {
        carriers = 0;
        acks.clear();
    }

    /** Returns the bytes written, at most {@link #MAX_BYTES}. */
    public int encode(byte[] buffer, int offset) {
        Endian le = Endian.LITTLE;
        header.encode(buffer, offset, MessageType.ORF_TOKEN);
        le.putInt(buffer, offset + SEQ_AT, seq);
        le.putInt(buffer, offset + TOKEN_SEQ_AT, tokenSeq);
        le.putInt(buffer, offset + ARU_AT, aru);
        le.putInt(buffer, offset + ARU_ADDR_AT, aruAddr);
        le.putInt(buffer, offset + RING_REP_AT, ringRep);
        le.putLong(buffer, offset + RING_SEQ_AT, ringSeq);
        le.putInt(buffer, offset + BACKLOG_AT, backlog);
        le.putInt(buffer, offset + FCC_AT, fcc);
        le.putInt(buffer, offset + RETRANS_FLAG_AT, retransFlag);
        le.putInt(buffer, offset + REQUEST_COUNT_AT, requestCount);
        for (int i = 0, at = offset + REQUESTS_AT; i < requestCount; i++, at += REQUEST_BYTES) {
            le.putInt(buffer, at, requestRep[i]);
            le.putLong(buffer, at + 4, requestRingSeq[i]);
            le.putInt(buffer, at + 12, requestSeq[i]);
        }
        if (carriers == 0 && acks.isEmpty()) {
            return trailerOffset();
        }
        buffer[offset + trailerOffset()] = TRAILER_MARK;
        le.putShort(buffer, offset + trailerOffset() + 1, carriers);
        acks.encode(buffer, offset + acksOffset());
        return acksOffset() + acks.length();
    }

    /**
     * Initializes this as the first token of a ring (spec 20 §5.3).
     *
     * @param origin the sequence number before the first message, normally 0
     */
    public void initialize(RingId ring, int origin, boolean retransmitting) {
        header.encapsulated = 0;
        header.nodeId = ring.rep();
        seq = origin;
        tokenSeq = 0;
        aru = origin - 1;
        aruAddr = ring.rep();
        ringRep = ring.rep();
        ringSeq = ring.seq();
        backlog = 0;
        fcc = 0;
        retransFlag = retransmitting ? 1 : 0;
        requestCount = 0;
        dropTrailer();
    }

    public boolean isOf(RingId ring) {
        return ringSeq == ring.seq() && ringRep == ring.rep();
    }

    public int requestCount() {
        return requestCount;
    }

    /** Returns the sequence number of request {@code i}. */
    public int requestSeq(int i) {
        return requestSeq[i];
    }

    public boolean isRequestOf(int i, RingId ring) {
        return requestRingSeq[i] == ring.seq() && requestRep[i] == ring.rep();
    }

    /** Returns whether this number has already been requested. The ring id is not compared (spec 20 §5.2.2). */
    public boolean requests(int number) {
        for (int i = 0; i < requestCount; i++) {
            if (requestSeq[i] == number) {
                return true;
            }
        }
        return false;
    }

    public boolean isRequestListFull() {
        return requestCount == MAX_REQUESTS;
    }

    /** Appends a request; the list must not be full. */
    public void addRequest(RingId ring, int number) {
        requestRep[requestCount] = ring.rep();
        requestRingSeq[requestCount] = ring.seq();
        requestSeq[requestCount] = number;
        requestCount++;
    }

    /** Removes request {@code i}, keeping the order of the rest. */
    public void removeRequest(int i) {
        int rest = --requestCount - i;
        System.arraycopy(requestRep, i + 1, requestRep, i, rest);
        System.arraycopy(requestRingSeq, i + 1, requestRingSeq, i, rest);
        System.arraycopy(requestSeq, i + 1, requestSeq, i, rest);
    }
}
