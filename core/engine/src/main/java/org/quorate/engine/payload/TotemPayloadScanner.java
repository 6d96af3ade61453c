package org.quorate.engine.payload;

import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.Endian;
import org.quorate.totem.wire.DecodeResult;
import org.quorate.totem.wire.McastMessage;
import org.quorate.totem.wire.MessageType;
import org.quorate.totem.wire.OrfToken;
import org.quorate.totem.wire.TotemHeader;

/**
 * Classifies Totem messages. Totem's control messages are kept, except for the hashes of files' changes on a token.
 * Ordered messages are searched for payloads,
 * including those that encapsulate a message of an old ring (spec 20 §2.4).
 */
final class TotemPayloadScanner {
    private final SenderPacketSorter ordered;
    private final McastMessage mcast = new McastMessage();
    private final OrfToken token = new OrfToken();

    TotemPayloadScanner(SenderPacketSorter ordered) {
        this.ordered = ordered;
    }

    /**
     * Examines one message as it came from the network, starting at {@code offset}.
     *
     * @return whether its ranges can still change until all packets have been examined
     */
    boolean message(byte[] bytes, int offset, MessageByteLocations.Part part) {
        if (part.length() < TotemHeader.BYTES) {
            part.blankFrom(0);
            return false;
        }
        @Nullable Endian order = TotemHeader.byteOrder(bytes, offset);
        @Nullable MessageType type = MessageType.of(TotemHeader.type(bytes, offset));
        if (order == null || type == null || TotemHeader.version(bytes, offset) != TotemHeader.VERSION) {
            part.blankFrom(TotemHeader.BYTES);
        } else if (type == MessageType.MCAST) {
            if (TotemHeader.encapsulated(bytes, offset) == TotemHeader.ENCAPSULATED
                    && part.length() >= McastMessage.HEADER_BYTES) {
                ofOldRing(bytes, offset + McastMessage.HEADER_BYTES, part.from(McastMessage.HEADER_BYTES));
            } else {
                ordered(bytes, offset, part, order);
            }
            return true;
        } else if (type == MessageType.ORF_TOKEN
                && token.decode(bytes, offset, part.length(), order) == DecodeResult.VALID) {
            MessageByteLocations.Part acks = part.from(token.acksOffset());
            token.acks.forEachHash(at -> acks.blank(at, at + Long.BYTES));
        }
        return false;
    }

    private void ofOldRing(byte[] bytes, int offset, MessageByteLocations.Part part) {
        @Nullable Endian order = part.length() < TotemHeader.BYTES ? null : TotemHeader.byteOrder(bytes, offset);
        if (order == null) {
            part.blankFrom(0);
        } else if (TotemHeader.encapsulated(bytes, offset) == TotemHeader.ENCAPSULATED) {
            part.blankFrom(Math.min(part.length(), McastMessage.HEADER_BYTES));
        } else {
            ordered(bytes, offset, part, order);
        }
    }

    private void ordered(byte[] bytes, int offset, MessageByteLocations.Part part, Endian order) {
        if (mcast.decode(bytes, offset, part.length(), order) == DecodeResult.VALID) {
            ordered.packet(
                    mcast, order, bytes, offset + McastMessage.HEADER_BYTES, part.from(McastMessage.HEADER_BYTES));
        } else {
            part.blankFrom(TotemHeader.BYTES);
        }
    }
}
