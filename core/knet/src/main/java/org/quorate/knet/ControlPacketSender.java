package org.quorate.knet;

import org.jspecify.annotations.Nullable;
import org.quorate.knet.crypto.CryptoSlots;
import org.quorate.knet.crypto.PacketProtection;
import org.quorate.knet.packet.KnetConstants;
import org.quorate.knet.packet.PingLeaseRole;
import org.quorate.knet.packet.PingPacket;
import org.quorate.knet.packet.PmtudPacket;

/**
 * Sends pings, pongs and path MTU probes. They are encrypted with the active crypto configuration, whichever one the
 * peer used.
 */
final class ControlPacketSender {
    private static final int MARGIN = 16;

    private final int localNodeId;
    private final CryptoSlots crypto;
    private final DatagramSender below;
    private final KnetGlobalStatistics statistics;
    private byte[] clear = new byte[MARGIN + PingPacket.BYTES + MARGIN];
    private byte[] wire = new byte[256];
    private boolean asksForLeases;

    ControlPacketSender(int localNodeId, CryptoSlots crypto, DatagramSender below, KnetGlobalStatistics statistics) {
        this.localNodeId = localNodeId;
        this.crypto = crypto;
        this.below = below;
        this.statistics = statistics;
    }

    /** Sets whether pings also request a lease from hosts that are not known to grant any. */
    void setAsksForLeases(boolean asks) {
        asksForLeases = asks;
    }

    /** Sends a ping and returns its size on the wire, in bytes. */
    int ping(Link link, long nowNanos, int seq, boolean timed) {
        link.host.firstPingNanos = Math.min(link.host.firstPingNanos, nowNanos);
        PingPacket.encode(clear, MARGIN, localNodeId, link.id, nowNanos, seq, timed);
        if (link.host.lease.isGrantor) {
            PingPacket.encodeRequest(clear, MARGIN, nowNanos, PingLeaseRole.RENEWAL);
        } else if (asksForLeases) {
            PingPacket.encodeRequest(clear, MARGIN, nowNanos, PingLeaseRole.REQUEST);
        }
        return send(link, PingPacket.BYTES, link.statistics.ping);
    }

    void pong(Link link, byte[] ping, int offset) {
        PingPacket.encodePong(clear, MARGIN, localNodeId, ping, offset);
        int _ = send(link, PingPacket.BYTES, link.statistics.pong);
    }

    /** Sends a pong that grants a lease; the parameters are those of {@link PingPacket#encodeGrant}. */
    void grant(Link link, byte[] ping, int offset, int leaseMs, int silenceDigest) {
        PingPacket.encodePong(clear, MARGIN, localNodeId, ping, offset);
        PingPacket.encodeGrant(clear, MARGIN, leaseMs, silenceDigest);
        int _ = send(link, PingPacket.BYTES, link.statistics.pong);
    }

    /**
     * Sends a probe that has {@code clearLength} bytes before encryption and results in an IP packet of {@code size}
     * bytes.
     */
    void probe(Link link, int clearLength, int size) {
        if (clear.length < clearLength + 2 * MARGIN) {
            clear = new byte[KnetConstants.MAX_PACKET + 2 * MARGIN];
            wire = new byte[KnetConstants.MAX_PACKET + 256];
        }
        PmtudPacket.encodeProbe(clear, MARGIN, clearLength, localNodeId, link.id, size);
        int _ = send(link, clearLength, link.statistics.pmtu);
    }

    /** Answers a probe. As in kronosnet, the reply is not counted in the statistics. */
    void probeReply(Link link, byte[] probe, int offset) {
        PmtudPacket.encodeReply(clear, MARGIN, localNodeId, probe, offset);
        int _ = send(link, PmtudPacket.HEADER_BYTES, null);
    }

    private int send(Link link, int clearLength, LinkStatistics.@Nullable Traffic traffic) {
        PacketProtection sealing = crypto.sending();
        int length = clearLength;
        if (sealing == null) {
            below.send(link.id, link.host.id, clear, MARGIN, length, length);
        } else {
            length = sealing.seal(clear, MARGIN, clearLength, wire, 0);
            statistics.txCryptPackets++;
            statistics.txCryptByteOverhead += length - clearLength;
            below.send(link.id, link.host.id, wire, 0, length, length);
        }
        if (traffic != null) {
            traffic.sent(1, length);
        }
        return length;
    }
}
