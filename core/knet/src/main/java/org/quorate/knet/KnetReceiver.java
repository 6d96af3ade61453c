package org.quorate.knet;

import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.LogSubsystem;
import org.quorate.base.wire.Endian;
import org.quorate.config.LinkMode;
import org.quorate.knet.DroppedPacketReporter.DropReason;
import org.quorate.knet.compress.MessageCompressor;
import org.quorate.knet.crypto.CryptoSlots;
import org.quorate.knet.packet.DataPacket;
import org.quorate.knet.packet.PacketHeader;
import org.quorate.knet.packet.PingPacket;
import org.quorate.knet.packet.PmtudPacket;
import org.quorate.knet.receive.PeerReceiveState;

/**
 * Implements the receive path: runs all checks on a datagram in the order of spec 10 §3, then dispatches it by type.
 */
final class KnetReceiver {
    /**
     * The offset of the target node id in a totem message. The id is in the sender's byte order, and 0 means all nodes
     * (spec 10 §12.6).
     */
    private static final int TARGET_NODE_OFFSET = 9;

    /** The offset of the sender's node id in a totem message. The id is 0 in a leave message (spec 20 §2.6). */
    private static final int SENDER_NODE_OFFSET = 5;

    private static final int TOTEM_HEADER_BYTES = 13;
    private static final int TOTEM_CHANNEL = 0;

    /**
     * The minimum size of an encrypted packet. Read as clear text, such a packet has a random version byte; anything
     * shorter is noise and says nothing about its sender.
     */
    private static final int SHORTEST_ENCRYPTED = 48;

    private final int localNodeId;
    private final Log log;
    private final KnetHostTable hosts;
    private final CryptoSlots crypto;
    private final MessageCompressor messageCompressor;
    private final PathMtuDiscovery mtuDiscovery;
    private final LinkHeartbeat heartbeat;
    private final LinkProber linkProber;
    private final PingFailureDetector detector;
    private final LinkSelector selection;
    private final ControlPacketSender control;
    private final MembershipLeases leases;
    private final DroppedPacketReporter faults;
    private final KnetListener above;
    private final KnetGlobalStatistics statistics;

    private final DataPacket data = new DataPacket();
    private final PingPacket ping = new PingPacket();
    private final PmtudPacket pmtud = new PmtudPacket();
    private boolean accessListsEnabled = true;

    KnetReceiver(
            int localNodeId,
            Log log,
            KnetHostTable hosts,
            CryptoSlots crypto,
            MessageCompressor compressor,
            PathMtuDiscovery mtuDiscovery,
            LinkHeartbeat heartbeat,
            LinkProber linkProber,
            LinkSelector selection,
            ControlPacketSender control,
            MembershipLeases leases,
            DroppedPacketReporter faults,
            KnetListener above,
            KnetGlobalStatistics statistics) {
        this.localNodeId = localNodeId;
        this.log = log;
        this.hosts = hosts;
        this.crypto = crypto;
        this.messageCompressor = compressor;
        this.mtuDiscovery = mtuDiscovery;
        this.heartbeat = heartbeat;
        this.linkProber = linkProber;
        this.detector = linkProber.detector();
        this.selection = selection;
        this.control = control;
        this.leases = leases;
        this.faults = faults;
        this.above = above;
        this.statistics = statistics;
    }

    void setAccessListsEnabled(boolean enabled) {
        accessListsEnabled = enabled;
        debug(enabled ? "handle: Links access lists are enabled" : "handle: Links access lists are disabled");
    }

    /** Handles one datagram. No content makes it throw. */
    void onDatagram(IpAddress source, int port, byte[] datagram, int offset, int length) {
        if (length <= 0) {
            return;
        }
        int opened = crypto.open(datagram, offset, length);
        if (opened > 0) {
            onPacket(source, port, crypto.clear(), crypto.clearOffset(), opened, true);
        } else if (opened == CryptoSlots.CLEAR) {
            onPacket(source, port, datagram, offset, length, false);
        } else if (opened == CryptoSlots.NOT_CONFIGURED) {
            debug("rx: RX thread configured to accept only crypto packets, but no crypto configs are configured!");
            boolean _ = faults.count(DropReason.NOT_CONFIGURED, source, port, 0);
        } else {
            onUndecryptable(source, port, datagram, offset, length);
        }
    }

    private void onUndecryptable(IpAddress source, int port, byte[] datagram, int offset, int length) {
        // In one encrypted packet out of 22,000, the random salt looks like a valid version and type, so the sender's
        // id is checked too.
        boolean clear = PacketHeader.isPlausible(datagram, offset, length)
                && hosts.find(PacketHeader.node(datagram, offset)) != null;
        int node = clear ? PacketHeader.node(datagram, offset) : 0;
        if (faults.count(clear ? DropReason.CLEAR_TEXT : DropReason.AUTHENTICATION, source, port, node)) {
            crypto.logFailure(length);
            log.log(
                    EventData.of(EventCode.PACKET_UNDECRYPTABLE).withSubject(source.toString()),
                    LogSubsystem.KNET,
                    Level.ERROR,
                    "rx: Unable to decrypt packet from %s:%d (size %d)!",
                    source,
                    port,
                    length);
        }
    }

    private void onPacket(IpAddress source, int port, byte[] packet, int offset, int length, boolean decrypted) {
        if (length < PacketHeader.MIN_PACKET) {
            debug("rx: Packet is too short: %d", length);
            return;
        }
        if (PacketHeader.version(packet, offset) != PacketHeader.VERSION) {
            debug("rx: Packet version does not match");
            if (!decrypted && length >= SHORTEST_ENCRYPTED && hosts.linkFrom(source) != null) {
                boolean _ = faults.count(DropReason.NOT_KNET, source, port, 0);
            }
            return;
        }
        int node = PacketHeader.node(packet, offset);
        KnetHost host = hosts.find(node);
        if (host == null || host.self) {
            debug("rx: Unable to find source host for this packet");
            if (host == null && PacketHeader.isPlausible(packet, offset, length)) {
                boolean _ = faults.count(DropReason.UNKNOWN_NODE, source, port, node);
            }
            return;
        }
        int type = PacketHeader.type(packet, offset);
        Link link = PacketHeader.isLinkLevel(type)
                ? linkOfControl(host, source, port, PacketHeader.link(packet, offset))
                : linkOfData(host, source, port);
        if (link == null) {
            return;
        }
        switch (type) {
            case PacketHeader.DATA -> onData(link, packet, offset, length, decrypted);
            case PacketHeader.PING -> onPing(link, packet, offset, length);
            case PacketHeader.PONG -> onPong(link, packet, offset, length);
            case PacketHeader.PMTUD -> onProbe(link, packet, offset, length);
            case PacketHeader.PMTUD_REPLY -> onProbeReply(link, packet, offset, length);
            default -> {
                // Packet types of other knet versions are ignored.
            }
        }
    }

    private @Nullable Link linkOfControl(KnetHost host, IpAddress source, int port, int number) {
        Link link = host.link(number);
        if (link == null) {
            return null;
        }
        if (accessListsEnabled && !link.peer.isSameAddress(source)) {
            if (faults.count(DropReason.WRONG_ADDRESS, source, port, host.id)) {
                log.log(
                        EventData.of(EventCode.PACKET_REJECTED).withSubject(source.toString()),
                        LogSubsystem.KNET,
                        Level.WARNING,
                        "rx: Packet rejected from %s:%d",
                        source,
                        port);
            }
            return null;
        }
        return link;
    }

    private @Nullable Link linkOfData(KnetHost host, IpAddress source, int port) {
        Link link = host.linkFrom(source);
        if (link == null) {
            debug("rx: Unable to determine source link for data packet. Discarding packet.");
            boolean _ = faults.count(DropReason.WRONG_ADDRESS, source, port, host.id);
        }
        return link;
    }

    private void onPing(Link link, byte[] packet, int offset, int length) {
        if (!ping.decode(packet, offset, length)) {
            return;
        }
        link.statistics.ping.received(length);
        PeerReceiveState sender = link.host.sender;
        if (ping.isTimed()) {
            sender.onTimedPing(ping.seq());
            rewindIfBehind(link, ping.seq());
        } else {
            sender.onUntimedPing(ping.seq());
        }
        // Several pongs for one ping would bring corosync's link up sooner. But that defeats knet_pong_count, and two
        // corosync nodes would meet this node before each other, which delays the ring.
        leases.answer(link, ping, packet, offset);
        linkProber.onPing(link);
    }

    /**
     * Corrects the duplicate window by the number of the host's last message (spec 10 §6.4). A restarts and counts from 1 again, while
     * somebody replays the packets of its previous process. B marks their numbers as delivered, and would drop the joins of A until A has
     * counted past them. Only numbers from the same link are compared, because the duplicates on a slower link must still be dropped.
     */
    private void rewindIfBehind(Link link, int announcedSeq) {
        if (announcedSeq != 0 && isLater(link.newestSeq, announcedSeq)) {
            link.host.sender.rewind(announcedSeq);
        }
        link.newestSeq = announcedSeq;
    }

    private static boolean isLater(int seq, int other) {
        return (short) (seq - other) > 0;
    }

    private void onPong(Link link, byte[] packet, int offset, int length) {
        if (!ping.decode(packet, offset, length)) {
            return;
        }
        link.statistics.pong.received(length);
        if (heartbeat.isForPredecessor(link.host, ping)) {
            debug("rx: Host %d answers a ping of an earlier process. Discarding packet.", link.host.id);
            return;
        }
        heartbeat.onPong(link, ping);
        leases.onPong(link.host, ping);
    }

    private void onProbe(Link link, byte[] packet, int offset, int length) {
        if (pmtud.decode(packet, offset, length)) {
            link.statistics.pmtu.received(length);
            control.probeReply(link, packet, offset);
        }
    }

    private void onProbeReply(Link link, byte[] packet, int offset, int length) {
        if (pmtud.decode(packet, offset, length)) {
            link.statistics.pmtu.received(length);
            mtuDiscovery.onReply(link, pmtud.size());
        }
    }

    private void onData(Link link, byte[] packet, int offset, int length, boolean decrypted) {
        if (!data.decode(packet, offset, length)) {
            return;
        }
        link.statistics.data.received(length);
        if (decrypted) {
            statistics.rxCryptPackets++;
        }
        KnetHost host = link.host;
        boolean isExitNotice = isExitNotice(packet);
        if ((host.lease.isIgnored || detector.isDeaf(link)) && !isExitNotice) {
            debug("rx: Source host %d answers no ping. Discarding packet.", host.id);
            return;
        }
        if (!host.reachable && !admitEarly(link) && !isExitNotice) {
            debug("rx: Source host %d not reachable yet. Discarding packet.", host.id);
            return;
        }
        if (isLater(data.seq(), link.newestSeq)) {
            link.newestSeq = data.seq();
        }
        PeerReceiveState sender = host.sender;
        if (sender.isDuplicate(data.seq())) {
            if (selection.mode() != LinkMode.ACTIVE) {
                debug("rx: Packet has already been delivered");
            }
            return;
        }
        if (data.fragments() == 1) {
            deliver(host, packet, data.payloadOffset(), data.payloadLength());
            return;
        }
        int complete = sender.reassemble(data, packet);
        if (complete != PeerReceiveState.INCOMPLETE) {
            deliver(host, sender.message(), 0, complete);
        }
    }

    /**
     * Returns whether the packet is an exit notice. These bypass the link checks, because the ICMP errors for a process
     * that has exited can take its links down before its notice arrives.
     */
    private boolean isExitNotice(byte[] packet) {
        return data.seq() == ExitNoticeEncoder.SEQ
                && data.fragments() == 1
                && data.compress() == 0
                && data.payloadLength() >= TOTEM_HEADER_BYTES
                && Endian.LITTLE.getInt(packet, data.payloadOffset() + SENDER_NODE_OFFSET) == 0;
    }

    private boolean admitEarly(Link link) {
        if (!link.enabled || link.connected || link.receivedPongs == 0) {
            return false;
        }
        heartbeat.onEarlyData(link);
        return link.host.reachable;
    }

    private void deliver(KnetHost host, byte[] buffer, int offset, int length) {
        byte[] message = buffer;
        int begin = offset;
        int size = length;
        if (data.compress() != 0) {
            size = messageCompressor.decompress(data.compress(), buffer, offset, length);
            if (size < 0) {
                return;
            }
            statistics.rxCompressedPackets++;
            statistics.rxCompressedOriginalBytes += size;
            statistics.rxCompressedSizeBytes += length;
            message = messageCompressor.decompressed();
            begin = 0;
        }
        if (data.channel() != TOTEM_CHANNEL) {
            debug("rx: received packet for channel %d but there is no local sock connected", data.channel());
            return;
        }
        if (size < TOTEM_HEADER_BYTES || !isForUs(message, begin)) {
            debug("rx: Packet is not for us");
            return;
        }
        host.sender.markDelivered(data.seq());
        above.onMessage(host.id, data.channel(), message, begin, size);
    }

    private boolean isForUs(byte[] message, int offset) {
        int target = Endian.LITTLE.getInt(message, offset + TARGET_NODE_OFFSET);
        return target == 0 || (target & 0xFFFF) == localNodeId;
    }

    private void debug(String template, Object... arguments) {
        if (log.isEnabled(LogSubsystem.KNET, Level.DEBUG)) {
            log.log(LogSubsystem.KNET, Level.DEBUG, template, arguments);
        }
    }
}
