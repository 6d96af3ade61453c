package org.quorate.diagnosis.probe;

import static org.quorate.diagnosis.probe.AddressOwnerProbe.address;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.NetworkFacts.Flow;
import org.quorate.diagnosis.fact.NetworkFacts.Traffic;
import org.quorate.posix.net.PacketFilter;
import org.quorate.posix.net.PacketSocket;

/** Records which of the cluster's packets arrive and leave, on all interfaces. The kernel hands over only their headers. */
final class RingTrafficProbe {
    /** This is longer than a second, in which the kernel repeats an ARP request and knet, by default, a ping. */
    private static final int LISTEN_MS = 1250;

    private static final int PAUSE_MS = 20;
    private static final int MAX_FLOWS = 1024;
    private static final int MAX_PACKETS = 50_000;

    private RingTrafficProbe() {}

    /** Listens until the time is over, or returns nothing as soon as the result is no longer needed. */
    static Optional<Traffic> read(List<NetworkPath> paths, BooleanSupplier isNeeded, ProbeDeadline deadline)
            throws IOException, InterruptedException {
        Set<String> addresses = new HashSet<>();
        for (NetworkPath path : paths) {
            addresses.add(ConfigFileProbe.numeric(path.from()));
            addresses.add(ConfigFileProbe.numeric(path.to()));
        }
        List<Integer> ports =
                paths.stream().map(path -> (int) path.port()).distinct().toList();
        Set<Flow> flows = new LinkedHashSet<>();
        try (PacketSocket socket = PacketSocket.open(PacketFilter.udpAndAddressResolution(ports))) {
            long startNanos = System.nanoTime();
            long listenedMs = 0;
            int packets = 0;
            while (listenedMs < LISTEN_MS && !deadline.isOver()) {
                Thread.sleep(PAUSE_MS);
                if (!isNeeded.getAsBoolean()) {
                    return Optional.empty();
                }
                listenedMs = (System.nanoTime() - startNanos) / 1_000_000;
                for (var packet = socket.receive(); packet != null; packet = socket.receive()) {
                    Flow flow = flow(packet);
                    if (flow != null && concerns(flow, addresses)) {
                        flows.add(flow);
                    }
                    if (++packets >= MAX_PACKETS || flows.size() >= MAX_FLOWS) {
                        return Optional.of(new Traffic(0, List.copyOf(flows)));
                    }
                }
            }
            return Optional.of(new Traffic(socket.dropped() == 0 ? listenedMs : 0, List.copyOf(flows)));
        }
    }

    private static boolean concerns(Flow flow, Set<String> addresses) {
        boolean isFromNode = addresses.contains(flow.source());
        boolean isToNode = addresses.contains(flow.destination());
        return flow.isUdp() ? isFromNode || isToNode : isFromNode && isToNode && !flow.outgoing();
    }

    /** Returns {@code null} for a packet that is cut short, and for an ARP reply. */
    static @Nullable Flow flow(PacketSocket.Packet packet) {
        ByteBuffer headers = packet.headers();
        byte[] bytes = packet.bytes();
        if (bytes.length < 28) {
            return null;
        }
        if (packet.protocol() == PacketSocket.ARP) {
            return headers.getShort(6) == 1 ? flow(packet, address(bytes, 14, 4), address(bytes, 24, 4), 0) : null;
        }
        if (packet.protocol() == PacketSocket.IPV4) {
            int udp = 4 * (bytes[0] & 0xF);
            return bytes.length < udp + 4
                    ? null
                    : flow(packet, address(bytes, 12, 4), address(bytes, 16, 4), headers.getInt(udp));
        }
        boolean isUdp = bytes[6] == 17;
        return bytes.length < (isUdp ? 44 : 64)
                ? null
                : flow(
                        packet,
                        address(bytes, 8, 16),
                        address(bytes, isUdp ? 24 : 48, 16),
                        isUdp ? headers.getInt(40) : 0);
    }

    private static Flow flow(PacketSocket.Packet packet, String source, String destination, int bothPorts) {
        return new Flow(
                packet.interfaceName(),
                packet.outgoing(),
                packet.forOtherHost(),
                packet.sourceMac(),
                source,
                bothPorts >>> 16,
                destination,
                bothPorts & 0xFFFF);
    }
}
