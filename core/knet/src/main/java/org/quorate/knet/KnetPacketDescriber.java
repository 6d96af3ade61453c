package org.quorate.knet;

import org.quorate.base.wire.Endian;
import org.quorate.knet.packet.DataPacket;
import org.quorate.knet.packet.PacketHeader;

/** Describes decrypted packets in a readable form, such as {@code token from 2} or {@code ping from 3}. */
public final class KnetPacketDescriber {
    /** A totem message begins with this number, in its sender's byte order (spec 20 §2). */
    private static final int TOTEM_MAGIC = 0xC070;

    /** The offset of the type field in a totem message (spec 20 §2). */
    private static final int TOTEM_TYPE_OFFSET = 3;

    private static final String[] TOTEM = {
        "token", "messages", "merge detect", "join", "commit token", "token hold cancel"
    };

    private KnetPacketDescriber() {}

    /** Describes one packet. Anything that is not a knet packet is described as an unreadable datagram. */
    public static String of(byte[] packet, int offset, int length) {
        if (length < PacketHeader.MIN_PACKET || PacketHeader.version(packet, offset) != PacketHeader.VERSION) {
            return "unreadable datagram";
        }
        String from = " from " + PacketHeader.node(packet, offset);
        return switch (PacketHeader.type(packet, offset)) {
            case PacketHeader.PING -> "ping" + from;
            case PacketHeader.PONG -> "pong" + from;
            case PacketHeader.PMTUD -> "path MTU probe" + from;
            case PacketHeader.PMTUD_REPLY -> "path MTU answer" + from;
            case PacketHeader.DATA -> data(packet, offset, length) + from;
            default -> "packet of type " + PacketHeader.type(packet, offset) + from;
        };
    }

    private static String data(byte[] packet, int offset, int length) {
        DataPacket data = new DataPacket();
        boolean isValid = data.decode(packet, offset, length);
        // A recording of a flood has only the header of such a fragment.
        if (DataPacket.isLaterFragment(packet, offset, length) && (isValid || length == DataPacket.HEADER_BYTES)) {
            return "fragment " + data.fragment() + " of " + data.fragments();
        }
        if (!isValid) {
            return "broken data packet";
        }
        String name = data.compress() == 0 ? totem(packet, data) : "compressed message";
        return data.fragments() > 1 ? name + ", fragment 1 of " + data.fragments() : name;
    }

    /** A copy without payloads has zeros in place of an incomplete message, and zero is also the type of the token. */
    private static String totem(byte[] packet, DataPacket data) {
        int at = data.payloadOffset();
        boolean hasHeader = data.payloadLength() > TOTEM_TYPE_OFFSET
                && (Endian.LITTLE.getU16(packet, at) == TOTEM_MAGIC || Endian.BIG.getU16(packet, at) == TOTEM_MAGIC);
        int type = hasHeader ? packet[at + TOTEM_TYPE_OFFSET] : -1;
        return type >= 0 && type < TOTEM.length ? TOTEM[type] : "unknown message";
    }
}
