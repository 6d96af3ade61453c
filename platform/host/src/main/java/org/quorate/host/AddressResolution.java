package org.quorate.host;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.posix.net.InterfaceAddress;
import org.quorate.posix.net.NetworkInterfaces;
import org.quorate.posix.net.PacketFilter;
import org.quorate.posix.net.PacketSocket;

/**
 * Asks the neighbors who has an address. The requests do not have a link's address as their sender, so they change no machine's neighbor
 * entry for one: an ARP probe (RFC 5227) has no sender, and a neighbor solicitation has the link-local address.
 */
public final class AddressResolution {
    private static final int ROUNDS = 3;
    private static final int ROUND_MS = 100;
    private static final int MAX_PACKETS_PER_ROUND = 100_000;
    private static final int IFF_NOARP = 0x80;
    private static final int ARP_BYTES = 28;
    private static final int ARP_REPLY = 2;
    private static final int NDP_TARGET = 48;
    private static final int ICMPV6 = 58;

    /** An ARP reply or a neighbor advertisement. */
    public record Answer(IpAddress address, String mac) {}

    private AddressResolution() {}

    /**
     * Returns the MAC addresses of the machines that answer for the address on an interface.
     *
     * @throws IOException if silence would prove nothing, as in a tunnel
     */
    public static Set<String> ownersOf(IpAddress address, String device) throws IOException {
        Optional<String> problem = LinkStates.read().problem(device);
        if (problem.isPresent()) {
            throw new IOException(problem.get());
        }
        Path directory = Path.of("/sys/class/net", device);
        String mac = Files.readString(directory.resolve("address")).strip();
        int flags = Integer.decode(Files.readString(directory.resolve("flags")).strip());
        if ((flags & IFF_NOARP) != 0 || !mac.matches("(..:){5}..")) {
            throw new IOException("the interface " + device + " has neither ARP nor neighbor discovery");
        }
        List<InterfaceAddress> own = NetworkInterfaces.addresses();
        Set<String> owners = new TreeSet<>();
        try (PacketSocket socket = open(address.isV6())) {
            for (int round = 0; round < ROUNDS && owners.isEmpty(); round++) {
                if (!ask(socket, address, device, mac, own)) {
                    throw new IOException("no request can be sent on the interface " + device);
                }
                Thread.sleep(ROUND_MS);
                int count = 0;
                for (var packet = socket.receive(); packet != null; packet = socket.receive()) {
                    Answer answer = answer(packet);
                    if (answer != null && answer.address().isSameAddress(address)) {
                        owners.add(answer.mac());
                    }
                    if (++count == MAX_PACKETS_PER_ROUND || socket.dropped() > 0) {
                        throw new IOException("a broadcast storm may have displaced the answer");
                    }
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
        return owners;
    }

    /** Opens a socket that receives the answers for one address family. */
    public static PacketSocket open(boolean isV6) throws IOException {
        return PacketSocket.open(isV6 ? PacketFilter.neighbourAdvertisements() : PacketFilter.arp());
    }

    /**
     * Sends one request, and returns whether that was possible.
     *
     * @param mac that of the interface, or empty if it has none
     * @param own the addresses of this machine
     */
    public static boolean ask(
            PacketSocket socket, IpAddress address, String device, String mac, List<InterfaceAddress> own) {
        InterfaceAddress sender = own.stream()
                .filter(each -> each.device().equals(device))
                .filter(each -> !address.isV6() || each.address().toString().startsWith("fe80:"))
                .findFirst()
                .orElse(null);
        if (mac.isEmpty() || sender == null) {
            return false;
        }
        byte[] target = address.toBytes();
        int errno = address.isV6()
                ? socket.send(
                        sender.interfaceIndex(),
                        PacketSocket.IPV6,
                        "33:33:ff:" + PacketSocket.MAC.formatHex(target, 13, 16),
                        solicitation(mac, sender.address(), target))
                : socket.send(sender.interfaceIndex(), PacketSocket.ARP, "ff:ff:ff:ff:ff:ff", arpProbe(mac, target));
        return errno == 0;
    }

    private static byte[] arpProbe(String mac, byte[] target) {
        return ByteBuffer.allocate(ARP_BYTES)
                .putShort((short) 1)
                .putShort((short) PacketSocket.IPV4)
                .put(new byte[] {6, 4, 0, 1})
                .put(PacketSocket.MAC.parseHex(mac))
                .put(24, target)
                .array();
    }

    /** Returns a neighbor solicitation (RFC 4861) to the target's solicited-node multicast address. */
    private static byte[] solicitation(String mac, IpAddress source, byte[] target) {
        int payloadBytes = 32;
        ByteBuffer packet = ByteBuffer.allocate(40 + payloadBytes)
                .putInt(6 << 28)
                .putShort((short) payloadBytes)
                .put(new byte[] {ICMPV6, (byte) 255})
                .put(source.toBytes())
                .put(IpAddress.of("ff02::1:ff00:0").toBytes(), 0, 13)
                .put(target, 13, 3)
                .putLong(135L << 56)
                .put(target)
                .put(new byte[] {1, 1})
                .put(PacketSocket.MAC.parseHex(mac));
        int sum = payloadBytes + ICMPV6;
        for (int at = 8; at < packet.capacity(); at += 2) {
            sum += Short.toUnsignedInt(packet.getShort(at));
        }
        sum = (sum & 0xFFFF) + (sum >>> 16);
        return packet.putShort(42, (short) ~(sum + (sum >>> 16))).array();
    }

    /** Returns what a packet from the socket of {@link #open} says, or null if it is no answer. */
    public static @Nullable Answer answer(PacketSocket.Packet packet) {
        byte[] bytes = packet.bytes();
        if (packet.protocol() == PacketSocket.ARP) {
            return bytes.length < ARP_BYTES || packet.headers().getShort(6) != ARP_REPLY
                    ? null
                    : new Answer(address(bytes, 14, 4), PacketSocket.MAC.formatHex(bytes, 8, 14));
        }
        return bytes.length < NDP_TARGET + 16 ? null : new Answer(address(bytes, NDP_TARGET, 16), packet.sourceMac());
    }

    private static IpAddress address(byte[] packet, int offset, int length) {
        return IpAddress.ofBytes(Arrays.copyOfRange(packet, offset, offset + length));
    }
}
