package org.quorate.diagnosis.probe;

import java.io.IOException;
import java.net.NetworkInterface;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.diagnosis.fact.NetworkFacts.AddressOwner;
import org.quorate.diagnosis.fact.NetworkFacts.Device;
import org.quorate.posix.net.InterfaceAddress;
import org.quorate.posix.net.NetworkInterfaces;
import org.quorate.posix.net.PacketFilter;
import org.quorate.posix.net.PacketSocket;

/**
 * Asks who has the addresses of the node list, including this node's own. The requests do not have a link's address as their sender,
 * so they change no machine's neighbour entry for one: an ARP probe (RFC 5227) has no sender, and a neighbour solicitation has the
 * link-local address.
 */
final class AddressOwnerProbe {
    private static final int ROUNDS = 2;
    private static final int ROUND_MS = 100;
    private static final int MAX_OWNERS = 512;
    private static final int ARP_BYTES = 28;
    private static final int MAC_BYTES = 6;
    private static final int ARP_REPLY = 2;
    private static final int NDP_TARGET = 48;
    private static final int ICMPV6 = 58;

    /** A request for one address on one interface. */
    private record Question(String device, IpAddress address) {}

    private final Set<Question> questions = new LinkedHashSet<>();
    private final Set<AddressOwner> owners = new LinkedHashSet<>();
    private final List<InterfaceAddress> ownAddresses;

    /** The MAC addresses by interface. */
    private final Map<String, String> macs;

    private AddressOwnerProbe(Map<String, String> macs) throws IOException {
        this.macs = macs;
        this.ownAddresses = NetworkInterfaces.addresses();
    }

    static List<AddressOwner> read(List<NetworkPath> paths, List<Device> devices, ProbeDeadline deadline)
            throws IOException, InterruptedException {
        AddressOwnerProbe probe = new AddressOwnerProbe(
                devices.stream().collect(Collectors.toMap(Device::name, Device::mac, (first, _) -> first)));
        for (NetworkPath path : paths) {
            probe.questions.add(new Question(path.device(), path.from().withScope(0)));
            probe.questions.add(new Question(path.device(), path.to().withScope(0)));
        }
        probe.ask(false, deadline);
        probe.ask(true, deadline);
        return List.copyOf(probe.owners);
    }

    /** Returns the other machines that answer for these addresses of this node. */
    static List<AddressOwner> readRivals(List<InterfaceAddress> own, ProbeDeadline deadline)
            throws IOException, InterruptedException {
        Map<String, String> macs = new HashMap<>();
        for (NetworkInterface device : NetworkInterface.networkInterfaces().toList()) {
            byte[] mac = device.getHardwareAddress();
            if (mac != null && mac.length == MAC_BYTES) {
                macs.put(device.getName(), PacketSocket.MAC.formatHex(mac));
            }
        }
        AddressOwnerProbe probe = new AddressOwnerProbe(macs);
        own.forEach(each ->
                probe.questions.add(new Question(each.device(), each.address().withScope(0))));
        probe.ask(false, deadline);
        probe.ask(true, deadline);
        // Another interface of this node in the same network answers too, even if it has no address.
        Path all = Path.of("/sys/class/net");
        Set<String> ownMacs = new HashSet<>(macs.values());
        ProcAndSysFiles.names(all).forEach(name -> ownMacs.add(ProcAndSysFiles.text(all.resolve(name, "address"))));
        return probe.owners.stream()
                .filter(owner -> !ownMacs.contains(owner.mac()))
                .toList();
    }

    private void ask(boolean isV6, ProbeDeadline deadline) throws IOException, InterruptedException {
        List<Question> ofFamily =
                questions.stream().filter(each -> each.address.isV6() == isV6).toList();
        if (ofFamily.isEmpty()) {
            return;
        }
        try (PacketSocket socket =
                PacketSocket.open(isV6 ? PacketFilter.neighbourAdvertisements() : PacketFilter.arp())) {
            for (int round = 0; round < ROUNDS; round++) {
                if (deadline.isOver()) {
                    throw deadline.exceeded();
                }
                ofFamily.forEach(question -> send(socket, question));
                Thread.sleep(ROUND_MS);
                // A broadcast storm must not keep the probe reading.
                ProbeDeadline reading = ProbeDeadline.of(Duration.ofMillis(ROUND_MS));
                for (var packet = socket.receive(); packet != null && !reading.isOver(); packet = socket.receive()) {
                    AddressOwner owner = owner(packet);
                    if (owner != null
                            && owners.size() < MAX_OWNERS
                            && questions.contains(
                                    new Question(packet.interfaceName(), IpAddress.of(owner.address())))) {
                        owners.add(owner);
                    }
                }
            }
        }
    }

    /** Sends a request if the interface can. One that the kernel refuses stays unanswered. */
    private void send(PacketSocket socket, Question question) {
        String mac = macs.getOrDefault(question.device, "");
        InterfaceAddress sender = ownAddresses.stream()
                .filter(each -> each.device().equals(question.device))
                .filter(each ->
                        !question.address.isV6() || each.address().toString().startsWith("fe80:"))
                .findFirst()
                .orElse(null);
        if (mac.isEmpty() || sender == null) {
            return;
        }
        byte[] target = question.address.toBytes();
        int _ = question.address.isV6()
                ? socket.send(
                        sender.interfaceIndex(),
                        PacketSocket.IPV6,
                        "33:33:ff:" + PacketSocket.MAC.formatHex(target, 13, 16),
                        solicitation(mac, sender.address(), target))
                : socket.send(sender.interfaceIndex(), PacketSocket.ARP, "ff:ff:ff:ff:ff:ff", arpProbe(mac, target));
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

    /** Returns a neighbour solicitation (RFC 4861) to the target's solicited-node multicast address. */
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

    private static @Nullable AddressOwner owner(PacketSocket.Packet packet) {
        byte[] bytes = packet.bytes();
        if (packet.protocol() == PacketSocket.ARP) {
            return bytes.length < ARP_BYTES || packet.headers().getShort(6) != ARP_REPLY
                    ? null
                    : new AddressOwner(address(bytes, 14, 4), PacketSocket.MAC.formatHex(bytes, 8, 14));
        }
        return bytes.length < NDP_TARGET + 16
                ? null
                : new AddressOwner(address(bytes, NDP_TARGET, 16), packet.sourceMac());
    }

    /** Returns the IP address at an offset of a packet. */
    static String address(byte[] packet, int offset, int length) {
        return IpAddress.ofBytes(Arrays.copyOfRange(packet, offset, offset + length))
                .toString();
    }
}
