package org.quorate.ha.daemons.address;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.quorate.base.IpAddress;
import org.quorate.posix.net.PacketSender;

/** Builds and sends the frame that tells the neighbors which Ethernet address a floating address has now. */
final class Announcement {
    private static final int ETHERTYPE_IPV4 = 0x0800;
    private static final int ETHERTYPE_ARP = 0x0806;
    private static final int ETHERTYPE_IPV6 = 0x86DD;

    private static final String BROADCAST_MAC = "ffffffffffff";
    private static final String ALL_NODES_MAC = "333300000001";
    private static final String ALL_NODES = "ff02::1";

    private static final short HARDWARE_ETHERNET = 1;
    private static final short ARP_REQUEST = 1;
    private static final int ARP_BYTES = 28;

    private static final int IPV6_HEADER_BYTES = 40;
    private static final int IPV6_SOURCE_OFFSET = 8;
    private static final int ADVERTISEMENT_BYTES = 32;
    private static final int ICMPV6 = 58;
    private static final int HOP_LIMIT = 255;
    private static final int NEIGHBOR_ADVERTISEMENT = 136;
    private static final int OVERRIDE = 0x2000_0000;
    private static final byte TARGET_LINK_LAYER_ADDRESS = 2;

    private Announcement() {}

    static void send(IpAddress address, int interfaceIndex, byte[] mac) throws IOException {
        if (address.isV6()) {
            PacketSender.send(
                    interfaceIndex,
                    HexFormat.of().parseHex(ALL_NODES_MAC),
                    ETHERTYPE_IPV6,
                    neighborAdvertisement(address, mac));
        } else {
            PacketSender.send(
                    interfaceIndex, HexFormat.of().parseHex(BROADCAST_MAC), ETHERTYPE_ARP, gratuitousArp(address, mac));
        }
    }

    /** Returns an ARP announcement (RFC 5227 §2.3). */
    static byte[] gratuitousArp(IpAddress address, byte[] mac) {
        byte[] ip = address.toBytes();
        ByteBuffer packet = ByteBuffer.allocate(ARP_BYTES);
        packet.putShort(HARDWARE_ETHERNET)
                .putShort((short) ETHERTYPE_IPV4)
                .put((byte) mac.length)
                .put((byte) ip.length);
        packet.putShort(ARP_REQUEST).put(mac).put(ip).put(new byte[mac.length]).put(ip);
        return packet.array();
    }

    /** Returns an IPv6 packet with an unsolicited neighbor advertisement (RFC 4861 §7.2.6). */
    static byte[] neighborAdvertisement(IpAddress address, byte[] mac) {
        ByteBuffer packet = ByteBuffer.allocate(IPV6_HEADER_BYTES + ADVERTISEMENT_BYTES);
        packet.putInt(6 << 28)
                .putShort((short) ADVERTISEMENT_BYTES)
                .put((byte) ICMPV6)
                .put((byte) HOP_LIMIT);
        packet.put(address.toBytes()).put(IpAddress.of(ALL_NODES).toBytes());
        packet.put((byte) NEIGHBOR_ADVERTISEMENT)
                .put((byte) 0)
                .putShort((short) 0)
                .putInt(OVERRIDE)
                .put(address.toBytes());
        packet.put(TARGET_LINK_LAYER_ADDRESS).put((byte) 1).put(mac);
        return packet.putShort(IPV6_HEADER_BYTES + 2, checksum(packet)).array();
    }

    /** The sum covers both addresses, the length and the protocol as well as the message (RFC 8200 §8.1). */
    private static short checksum(ByteBuffer packet) {
        int sum = ADVERTISEMENT_BYTES + ICMPV6;
        for (int at = IPV6_SOURCE_OFFSET; at < packet.capacity(); at += 2) {
            sum += packet.getChar(at);
            sum = (sum & 0xFFFF) + (sum >> 16);
        }
        return (short) ~sum;
    }
}
