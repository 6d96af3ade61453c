package org.quorate.simulation;

import java.util.Arrays;
import org.quorate.base.IpAddress;
import org.quorate.base.RandomSource;
import org.quorate.base.RingId;
import org.quorate.base.log.Log;
import org.quorate.base.time.TimerQueue;
import org.quorate.base.wire.Endian;
import org.quorate.config.ClusterConfiguration;
import org.quorate.config.CryptoParameters;
import org.quorate.engine.QuorumView;
import org.quorate.knet.DatagramSender;
import org.quorate.knet.Knet;
import org.quorate.knet.KnetListener;
import org.quorate.knet.SendError;
import org.quorate.knet.crypto.PacketProtection;

/**
 * A simulated peer that has the cluster's authkey and takes the place of a stopped node. Its links are up and its
 * packets pass authentication, but all of them are malformed (see {@link MalformedPacketKind}).
 */
final class MalformedPacketSender implements DatagramSender, KnetListener {
    /** The interval between two malformed packets, and between two polls of its link timers. */
    private static final long PERIOD_NANOS = 10_000_000;

    private static final int TOTEM_CHANNEL = 0;
    private static final int MARGIN = 16;
    private static final int LONGEST = 1400;
    private static final int FRAGMENT_HEADER = 14;
    private static final int KNET_VERSION = 1;
    private static final int[] LINK_LEVEL_TYPES = {0x81, 0x82, 0x83, 0x84};

    private final SimulatedCluster cluster;
    private final int position;
    private final ClusterConfiguration configuration;
    private final RandomSource random;
    private final TimerQueue timers = new TimerQueue();
    private final Knet knet;
    private final MalformedTotemPackets lies;
    private final byte[] clear = new byte[MARGIN + LONGEST + MARGIN];
    private final byte[] wire = new byte[2 * LONGEST];
    private MalformedPacketKind malformedPacketKind;
    private boolean isGone;

    MalformedPacketSender(
            SimulatedCluster cluster, int position, ClusterConfiguration configuration, MalformedPacketKind kind) {
        this.cluster = cluster;
        this.position = position;
        this.configuration = configuration;
        this.malformedPacketKind = kind;
        random = RandomSource.seeded(cluster.seed() ^ configuration.localNodeId());
        lies = new MalformedTotemPackets(configuration.localNodeId(), random);
        timers.setNow(cluster.nowNanos());
        knet = new Knet(configuration.localNodeId(), timers, Log.NONE, random, this, this);
        knet.initialise(configuration.knet());
        knet.configure(configuration.knet(), configuration.members());
        knet.start();
        tick();
    }

    /** Changes the kind of packets that it sends from now on. */
    void switchTo(MalformedPacketKind other) {
        malformedPacketKind = other;
    }

    /** Stops, because the real node has been started again. */
    void leave() {
        isGone = true;
        knet.stop();
    }

    void onArrival(int link, IpAddress source, int port, byte[] buffer, int length) {
        timers.setNow(cluster.nowNanos());
        knet.onDatagram(link, source, port, buffer, 0, length);
    }

    private void tick() {
        if (isGone) {
            return;
        }
        timers.setNow(cluster.nowNanos());
        while (timers.expireNext()) {
            // Each timer does its work as it expires.
        }
        for (SimulatedNode victim : cluster.nodes()) {
            if (victim.isRunning()) {
                sendTo(victim);
            }
        }
        cluster.schedule(cluster.nowNanos() + PERIOD_NANOS, this::tick);
    }

    private void sendTo(SimulatedNode victim) {
        QuorumView status = victim.node().quorumStatus();
        RingId ring = status.ringId();
        int[] members = status.members().stream()
                .mapToInt(QuorumView.Voter::nodeId)
                .sorted()
                .toArray();
        if (members.length == 0) {
            return;
        }
        int to = victim.nodeId();
        switch (malformedPacketKind) {
            case TOKENS -> sendMessage(to, lies.token(ring));
            case JOINS -> sendMessage(to, lies.join(ring, members));
            case COMMITS -> sendMessage(to, lies.commitToken(ring, members));
            case FRAGMENTS -> sendPacket(to, fragment());
            case LINKS -> sendPacket(to, ofNoLink());
            case STUBS -> {
                byte[] noise = new byte[1 + random.nextInt(48)];
                random.nextBytes(noise, 0, noise.length);
                send(0, to, noise, 0, noise.length, noise.length);
                sendPacket(to, Arrays.copyOf(fragment(), 1 + random.nextInt(FRAGMENT_HEADER)));
                sendMessage(to, lies.stub(ring));
            }
        }
    }

    private void sendMessage(int to, byte[] message) {
        knet.unicast(TOTEM_CHANNEL, to, message, 0, message.length);
    }

    /** Returns a fragment that contradicts the other fragments of its message. */
    private byte[] fragment() {
        byte[] packet = header(0x00, FRAGMENT_HEADER + 1 + random.nextInt(LONGEST - FRAGMENT_HEADER));
        Endian.BIG.putShort(packet, 6, 30_000 + random.nextInt(4));
        packet[8] = (byte) (random.nextInt(8) == 0 ? random.nextInt(256) : 0);
        packet[10] = 1;
        packet[11] = (byte) random.nextInt(256);
        packet[12] = (byte) random.nextInt(256);
        packet[13] = (byte) (random.nextInt(8) == 0 ? random.nextInt(256) : 0);
        return packet;
    }

    private byte[] ofNoLink() {
        byte[] packet = header(LINK_LEVEL_TYPES[random.nextInt(LINK_LEVEL_TYPES.length)], 64);
        packet[6] = (byte) (1 + random.nextInt(255));
        return packet;
    }

    private byte[] header(int type, int length) {
        byte[] packet = new byte[length];
        random.nextBytes(packet, 0, length);
        packet[0] = KNET_VERSION;
        packet[1] = (byte) type;
        Endian.BIG.putShort(packet, 2, configuration.localNodeId());
        packet[4] = 0;
        packet[5] = 0;
        return packet;
    }

    private void sendPacket(int to, byte[] packet) {
        CryptoParameters crypto = configuration.knet().crypto();
        if (!crypto.isEnabled()) {
            send(0, to, packet, 0, packet.length, packet.length);
            return;
        }
        System.arraycopy(packet, 0, clear, MARGIN, packet.length);
        int length = PacketProtection.ENCRYPTING.create(crypto, random).seal(clear, MARGIN, packet.length, wire, 0);
        send(0, to, wire, 0, length, length);
    }

    // ---- the network below its links, and the callbacks of knet

    @Override
    public void send(int link, int hostId, byte[] buffer, int offset, int length, int segmentSize) {
        for (int at = 0; at < length; at += segmentSize) {
            int piece = Math.min(segmentSize, length - at);
            boolean fits = cluster.network()
                    .send(cluster.nowNanos(), position, cluster.positionOf(hostId), link, buffer, offset + at, piece);
            if (!fits) {
                int refused = link;
                int mtu = cluster.network().mtu(link);
                cluster.schedule(cluster.nowNanos(), () -> {
                    if (!isGone) {
                        knet.onSendError(refused, hostId, SendError.MESSAGE_TOO_BIG, mtu, 1);
                    }
                });
            }
        }
    }

    @Override
    public void onMessage(int fromHost, int channel, byte[] buffer, int offset, int length) {
        // It ignores what the other nodes send.
    }

    @Override
    public void onReachabilityChanged(int hostId, boolean reachable) {
        // It keeps sending regardless.
    }

    @Override
    public void onLinkChanged(int hostId, int link, boolean up) {
        // It keeps sending regardless.
    }

    @Override
    public void onDataMtuChanged(int mtu) {
        // Its messages are short, so the MTU does not matter.
    }
}
