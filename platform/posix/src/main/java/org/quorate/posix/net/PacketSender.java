package org.quorate.posix.net;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.quorate.posix.PosixException;
import org.quorate.posix.descriptor.DescriptorSyscalls;
import org.quorate.posix.libc.NativeSocketLayouts;

/** Sends single Ethernet frames through a packet socket, without waiting. It needs CAP_NET_RAW. */
public final class PacketSender {
    /** The length of an Ethernet address. */
    public static final int MAC_BYTES = 6;

    private static final int AF_PACKET = 17;
    private static final int SOCKADDR_LL_BYTES = 20;

    private PacketSender() {}

    /** Sends one frame. The kernel writes its header, with the interface's own address as the source. */
    public static void send(int interfaceIndex, byte[] destination, int etherType, byte[] payload)
            throws PosixException {
        if (destination.length != MAC_BYTES) {
            throw new IllegalArgumentException("an Ethernet address has 6 bytes, not " + destination.length);
        }
        // In struct sockaddr_ll, only the protocol is in network order.
        ByteBuffer address = ByteBuffer.allocate(SOCKADDR_LL_BYTES).order(ByteOrder.nativeOrder());
        address.putShort((short) AF_PACKET)
                .put((byte) (etherType >> 8))
                .put((byte) etherType)
                .putInt(interfaceIndex);
        address.putShort((short) 0).put((byte) 0).put((byte) MAC_BYTES).put(destination);
        // With the protocol 0, the socket receives nothing.
        int fd = DescriptorSyscalls.socket(AF_PACKET, NativeSocketLayouts.SOCK_DGRAM, 0);
        try (Arena arena = Arena.ofConfined()) {
            long sent = DescriptorSyscalls.sendTo(
                    fd,
                    arena.allocateFrom(JAVA_BYTE, payload),
                    NativeSocketLayouts.MSG_DONTWAIT,
                    arena.allocateFrom(JAVA_BYTE, address.array()),
                    SOCKADDR_LL_BYTES);
            if (sent < 0) {
                throw new PosixException("sendto", (int) -sent);
            }
        } finally {
            DescriptorSyscalls.close(fd);
        }
    }
}
