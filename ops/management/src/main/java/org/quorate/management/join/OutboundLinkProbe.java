package org.quorate.management.join;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.config.ClusterConfiguration;
import org.quorate.config.CryptoParameters;
import org.quorate.config.LinkParameters;
import org.quorate.config.Member;
import org.quorate.config.Transport;
import org.quorate.host.StandardPaths;
import org.quorate.knet.crypto.CryptoOverhead;
import org.quorate.knet.crypto.PacketProtection;
import org.quorate.knet.packet.KnetConstants;
import org.quorate.knet.packet.PacketHeader;
import org.quorate.knet.packet.PmtudPacket;
import org.quorate.management.OperationException;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.spi.NetworkAccess;

/**
 * Tests whether corosync on each member answers this node. It sends knet's own PMTUD probes (spec 10 §10.4), at full
 * size and with the cluster's authkey. corosync answers only listed nodes, so this test runs after the node is
 * admitted, but before the local corosync starts and could disturb the ring.
 */
final class OutboundLinkProbe {
    private static final int PATIENCE_SECONDS = 3;
    private static final long REPEAT_NANOS = 250_000_000;
    /** The spare bytes before and after a packet, for salt and padding. */
    private static final int MARGIN = 16;

    private final ManagedHost managedHost;
    private final ClusterConfiguration cluster;
    private final CryptoOverhead sizes;
    private final @Nullable PacketProtection protection;

    OutboundLinkProbe(ManagedHost managedHost, ClusterConfiguration cluster) {
        this.managedHost = managedHost;
        this.cluster = cluster;
        CryptoParameters crypto = cluster.knet().crypto();
        sizes = CryptoOverhead.of(crypto);
        protection = crypto.isEnabled() ? PacketProtection.ENCRYPTING.create(crypto, managedHost.random()) : null;
    }

    /**
     * Probes all links and adds the results to the table.
     *
     * @param online the names of the members to probe
     */
    void run(Collection<String> online, JoinCheckReport table) throws IOException {
        if (cluster.transport() != Transport.KNET) {
            return;
        }
        List<Member> members = cluster.members().stream()
                .filter(member -> online.contains(String.valueOf(member.name())))
                .toList();
        for (LinkParameters link : cluster.knet().links()) {
            IpAddress own = cluster.localMember().address(link.link()).orElseThrow();
            int mtu = new InboundLinkProbe(managedHost).mtu(own);
            Map<Integer, Integer> answered = probe(link, own, mtu, members);
            for (Member member : members) {
                String subject = "link " + link.link() + " to " + member.name();
                Integer size = answered.get(member.nodeId());
                if (size == null) {
                    table.fail(
                            subject,
                            "no answer from UDP port " + link.port(),
                            "open that port in the firewalls (with the rules of 'quorate firewall': add '--allow " + own
                                    + "' on that node); check that its corosync runs with the key in its "
                                    + StandardPaths.AUTHKEY);
                } else {
                    table.check(
                            size == mtu,
                            subject,
                            mtu
                                    + (size == mtu
                                            ? " bytes are answered"
                                                    + (protection == null ? "" : ", with the cluster's key")
                                            : " bytes (this node's MTU) do not arrive, but small datagrams do"),
                            "give all interfaces and switches of this link the same MTU");
                }
            }
        }
    }

    /** Returns the largest packet size that each node has acknowledged, by node id. */
    private Map<Integer, Integer> probe(LinkParameters link, IpAddress own, int mtu, List<Member> members)
            throws IOException {
        Map<Integer, Integer> answered = new HashMap<>();
        int full = sizes.maxUserData(mtu - InboundLinkProbe.headers(own)) + KnetConstants.FULL_HEADER;
        BooleanSupplier isDone =
                () -> members.stream().allMatch(member -> answered.getOrDefault(member.nodeId(), 0) == mtu);
        try (NetworkAccess.UdpSocket socket = new InboundLinkProbe(managedHost).bind(own, link.port())) {
            boolean _ = managedHost.time().waitUntil(PATIENCE_SECONDS, () -> {
                for (Member member : members) {
                    IpAddress to = member.address(link.link()).orElseThrow();
                    for (byte[] datagram : List.of(seal(link, KnetConstants.FULL_HEADER, 0), seal(link, full, mtu))) {
                        socket.send(datagram, to, link.port());
                    }
                }
                long end = managedHost.time().nanoTime() + REPEAT_NANOS;
                while (!isDone.getAsBoolean()) {
                    byte[] packet = socket.receive(
                            Duration.ofNanos(end - managedHost.time().nanoTime()));
                    if (packet == null) {
                        break;
                    }
                    note(packet, answered);
                }
                return isDone.getAsBoolean();
            });
        } catch (OperationException | InterruptedIOException explained) {
            throw explained;
        } catch (IOException e) {
            throw new OperationException("cannot send on link " + link.link() + " to UDP port " + link.port() + ": "
                    + e.getMessage() + "; check this machine's firewall and routes");
        }
        return answered;
    }

    private byte[] seal(LinkParameters link, int length, int size) {
        byte[] clear = new byte[length + 2 * MARGIN];
        PmtudPacket.encodeProbe(clear, MARGIN, length, cluster.localNodeId(), link.link(), size);
        if (protection == null) {
            return Arrays.copyOfRange(clear, MARGIN, MARGIN + length);
        }
        byte[] wire = new byte[sizes.wire(length) + MARGIN];
        return Arrays.copyOf(wire, protection.seal(clear, MARGIN, length, wire, 0));
    }

    private void note(byte[] packet, Map<Integer, Integer> answered) {
        byte[] wire = Arrays.copyOf(packet, InboundLinkProbe.MAX_IP_PACKET);
        byte[] clear = wire.clone();
        int length = protection == null ? packet.length : protection.open(wire, 0, packet.length, clear);
        PmtudPacket reply = new PmtudPacket();
        if (reply.decode(clear, sizes.saltBytes(), length)
                && PacketHeader.type(clear, sizes.saltBytes()) == PacketHeader.PMTUD_REPLY) {
            answered.merge(reply.node(), reply.size(), Math::max);
        }
    }
}
