package org.quorate.simulation.invariant;

import org.quorate.base.RingId;
import org.quorate.base.wire.Endian;
import org.quorate.simulation.SimulationFingerprint;
import org.quorate.totem.wire.DecodeResult;
import org.quorate.totem.wire.McastMessage;
import org.quorate.totem.wire.TotemHeader;

/**
 * An ordered packet, identified by the ring in which it was numbered and by its sequence number (spec 20 §2.4).
 *
 * @param fingerprint the hash of all its bytes
 */
record ObservedPacket(RingId ring, int seq, int originator, long fingerprint, int length) {
    /** Decodes packets. It caches the last ring id, which most packets share. */
    static final class Decoder {
        private final McastMessage message = new McastMessage();
        private RingId last = RingId.NONE;

        boolean isEncapsulated(byte[] bytes, int offset) {
            return TotemHeader.encapsulated(bytes, offset) == TotemHeader.ENCAPSULATED;
        }

        ObservedPacket decode(byte[] bytes, int offset, int length) {
            Endian order = TotemHeader.byteOrder(bytes, offset);
            if (order == null || message.decode(bytes, offset, length, order) != DecodeResult.VALID) {
                throw new IllegalArgumentException("a node sent or delivered a malformed packet");
            }
            if (!message.isOf(last)) {
                last = new RingId(message.ringRep, message.ringSeq);
            }
            return new ObservedPacket(
                    last, message.seq, message.systemFrom, SimulationFingerprint.of(bytes, offset, length), length);
        }
    }

    @Override
    public String toString() {
        return "packet " + Integer.toUnsignedString(seq) + " of ring " + ring + " from node "
                + Integer.toUnsignedString(originator);
    }
}
