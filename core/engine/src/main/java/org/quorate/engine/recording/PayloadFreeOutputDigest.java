package org.quorate.engine.recording;

import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.Endian;
import org.quorate.knet.packet.DataPacket;
import org.quorate.knet.packet.PacketHeader;
import org.quorate.totem.PackedMessageLayout;
import org.quorate.totem.wire.DecodeResult;
import org.quorate.totem.wire.McastMessage;
import org.quorate.totem.wire.MessageType;
import org.quorate.totem.wire.OrfToken;
import org.quorate.totem.wire.TotemHeader;

/**
 * A checksum over all outputs of a node except application payloads. For a packet of messages it covers the headers, up
 * to and including the message lengths. Any other packet is covered completely, except for the acknowledgements on a token.
 */
final class PayloadFreeOutputDigest {
    private final CRC32C sum = new CRC32C();
    private final OrfToken token = new OrfToken();

    int value() {
        return (int) sum.getValue();
    }

    void bytes(byte[] bytes, int offset, int length) {
        sum.update(bytes, offset, length);
    }

    /** Adds one unencrypted packet. */
    void packet(byte[] packet, int offset, int length) {
        sum.update(packet, offset, Math.min(length, headers(packet, offset, length)));
    }

    private int headers(byte[] packet, int offset, int length) {
        if (length < DataPacket.HEADER_BYTES
                || PacketHeader.version(packet, offset) != PacketHeader.VERSION
                || PacketHeader.type(packet, offset) != PacketHeader.DATA) {
            return ringHeaders(packet, offset, length);
        }
        DataPacket data = new DataPacket();
        boolean begins = data.decode(packet, offset, length)
                && data.compress() == 0
                && (data.fragments() == 1 || data.fragment() == 1);
        int at = DataPacket.HEADER_BYTES;
        return begins ? at + ringHeaders(packet, offset + at, length - at) : at;
    }

    private int ringHeaders(byte[] message, int offset, int length) {
        @Nullable Endian order = length < McastMessage.HEADER_BYTES ? null : TotemHeader.byteOrder(message, offset);
        if (order != null
                && TotemHeader.type(message, offset) == MessageType.ORF_TOKEN.number()
                && token.decode(message, offset, length, order) == DecodeResult.VALID) {
            return token.acksOffset();
        }
        if (order == null || TotemHeader.type(message, offset) != MessageType.MCAST.number()) {
            return length;
        }
        int at = McastMessage.HEADER_BYTES;
        if (TotemHeader.encapsulated(message, offset) == TotemHeader.ENCAPSULATED) {
            return at + ringHeaders(message, offset + at, length - at);
        }
        int fixed = Math.min(PackedMessageLayout.FIXED_BYTES, length - at);
        int lengths = fixed < PackedMessageLayout.FIXED_BYTES
                ? 0
                : 2 * PackedMessageLayout.count(message, offset + at, order);
        return at + fixed + lengths;
    }
}
