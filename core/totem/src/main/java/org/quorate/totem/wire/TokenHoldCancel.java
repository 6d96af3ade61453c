package org.quorate.totem.wire;

import org.quorate.base.RingId;
import org.quorate.base.wire.Endian;

/**
 * The message with which a node that has something to send asks for the held token to be released (spec 20 §2.8).
 *
 * <pre>
 * 13 u32 ring rep, 17 u64 ring seq   never converted: a cancel of the other byte order matches no ring (spec 20 §2.9)
 * </pre>
 */
public final class TokenHoldCancel {
    public static final int BYTES = 25;

    private static final int RING_REP_AT = 13;
    private static final int RING_SEQ_AT = 17;

    public final TotemHeader header = new TotemHeader();
    public RingId ringId = RingId.NONE;

    public DecodeResult decode(byte[] buffer, int offset, int length, Endian order) {
        if (length < BYTES) {
            return DecodeResult.TOO_SHORT;
        }
        header.decode(buffer, offset, order);
        Endian raw = Endian.LITTLE;
        ringId = new RingId(raw.getInt(buffer, offset + RING_REP_AT), raw.getLong(buffer, offset + RING_SEQ_AT));
        return DecodeResult.VALID;
    }

    /** Returns the bytes written. */
    public int encode(byte[] buffer, int offset) {
        header.encode(buffer, offset, MessageType.TOKEN_HOLD_CANCEL);
        Endian.LITTLE.putInt(buffer, offset + RING_REP_AT, ringId.rep());
        Endian.LITTLE.putLong(buffer, offset + RING_SEQ_AT, ringId.seq());
        return BYTES;
    }
}
