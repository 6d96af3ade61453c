package org.quorate.simulation.invariant;

import org.quorate.base.RingId;
import org.quorate.base.wire.Endian;
import org.quorate.simulation.RunHash;
import org.quorate.totem.wire.Header;
import org.quorate.totem.wire.McastMessage;
import org.quorate.totem.wire.Verdict;

/**
 * An ordered packet, identified by the ring in which it was numbered and by its sequence number (spec 20 §2.4).
 *
 * @param fingerprint the hash of all its bytes
 */
record Packet(RingId ring, int seq, int originator, long fingerprint, int length) {
    /** Decodes packets. It caches the last ring id, which most packets share. */
    static final class Decoder {
        private final McastMessage message = new McastMessage();
        private RingId last = RingId.NONE;

        boolean isEncapsulated(byte[] bytes, int offset) {
            return Header.encapsulated(bytes, offset) == Header.ENCAPSULATED;
        }

        Packet decode(byte[] bytes, int offset, int length) {
            Endian order = Header.byteOrder(bytes, offset);
            if (order == null || message.decode(bytes, offset, length, order) != Verdict.VALID) {
                throw new IllegalArgumentException("a node sent or delivered a malformed packet");
            }
            if (!message.isOf(last)) {
                last = new RingId(message.ringRep, message.ringSeq);
            }
            return new Packet(last, message.seq, message.systemFrom, RunHash.of(bytes, offset, length), length);
        }
    }

    @Override
    public String toString() {
        return "packet " + Integer.toUnsignedString(seq) + " of ring " + ring + " from node "
                + Integer.toUnsignedString(originator);
    }
}
