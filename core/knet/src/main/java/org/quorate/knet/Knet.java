package org.quorate.knet;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.base.RandomSource;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.LogSubsystem;
import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;
import org.quorate.config.CryptoParameters;
import org.quorate.config.KnetParameters;
import org.quorate.config.Member;
import org.quorate.knet.compress.CompressionCodec;
import org.quorate.knet.compress.MessageCompressor;
import org.quorate.knet.crypto.CryptoSlots;
import org.quorate.knet.crypto.PacketProtection;
import org.quorate.knet.packet.KnetConstants;

/**
 * Implements kronosnet: encrypted, redundant links to all other members, and the messages over them (spec 10). This
 * class wires the parts together and keeps hosts and links in line with the configuration. At the end of each input it
 * reports the changes to the listener.
 *
 * <p>Only the node's thread may use it. A listener may send messages from within a callback.
 */
public final class Knet {
    private static final String DEFAULT_COMPRESSION = "none";
    private static final long PROBE_INTERVAL_NANOS = 100_000_000;

    private final Log log;
    private final Timers timers;
    private final Timer tick;
    private final KnetHostTable hosts = new KnetHostTable();
    private final KnetGlobalStatistics statistics = new KnetGlobalStatistics();
    private final CryptoSlots crypto;
    private final MessageCompressor messageCompressor;
    private final LinkSelector selection;
    private final PathMtuDiscovery mtuDiscovery;
    private final LinkHeartbeat heartbeat;
    private final LinkProber linkProber;
    private final PingFailureDetector detector;
    private final MembershipLeases leases;
    private final DroppedPacketReporter faults;
    private final LinkConfigurator linkConfigurator;
    private final KnetTransmitter transmitter;
    private final KnetReceiver receiver;
    private final ExitNoticeEncoder exitNoticeEncoder;

    private @Nullable KnetParameters parameters;
    private boolean configured;
    private boolean started;

    /**
     * Whether EPERM means that a packet was too big, as it does in kronosnet. Otherwise it counts as a lost packet: a
     * firewall that briefly blocks the port refuses probes of every size at once, and path MTU discovery would then
     * mark the link as unusable.
     */
    private boolean firewallLimitsMtu;

    private long nextProbeNanos;

    /**
     * Creates an instance with real encryption and compression.
     *
     * @param localNodeId 1..65535
     * @param timers the node's clock and timers
     * @param random the source of the salts
     * @param below sends the datagrams
     * @param above receives messages and link state changes
     */
    public Knet(
            int localNodeId, Timers timers, Log log, RandomSource random, DatagramSender below, KnetListener above) {
        this(localNodeId, timers, log, random, PacketProtection.ENCRYPTING, CompressionCodec.COMPRESSING, below, above);
    }

    /**
     * Creates an instance that takes its encryption and compression from the given factories.
     *
     * @param localNodeId 1..65535
     */
    public Knet(
            int localNodeId,
            Timers timers,
            Log log,
            RandomSource random,
            PacketProtection.Factory protection,
            CompressionCodec.Factory codecs,
            DatagramSender below,
            KnetListener above) {
        if (localNodeId < 1 || localNodeId > KnetConstants.MAX_NODE_ID) {
            throw new IllegalArgumentException("Knet requires nodeid to be 1..65535, not " + localNodeId);
        }
        this.log = log;
        this.timers = timers;
        this.tick = timers.create("knet tick", this::onTick);
        crypto = new CryptoSlots(protection, random, log);
        messageCompressor = new MessageCompressor(log, codecs);
        selection = new LinkSelector(log);
        ControlPacketSender control = new ControlPacketSender(localNodeId, crypto, below, statistics);
        mtuDiscovery = new PathMtuDiscovery(timers, log, hosts, crypto, control, selection, this::notifyListener);
        linkConfigurator = new LinkConfigurator(localNodeId, log, hosts, crypto, selection, mtuDiscovery, above);
        linkProber = new LinkProber(timers, log, hosts, control, selection, above);
        detector = linkProber.detector();
        leases = new MembershipLeases(timers, hosts, control, linkProber);
        heartbeat = new LinkHeartbeat(timers, log, hosts, control, selection, mtuDiscovery, linkProber);
        faults = new DroppedPacketReporter(timers, log, hosts);
        transmitter = new KnetTransmitter(
                localNodeId,
                log,
                hosts,
                crypto,
                messageCompressor,
                mtuDiscovery,
                heartbeat,
                selection,
                below,
                statistics);
        exitNoticeEncoder = new ExitNoticeEncoder(localNodeId, hosts, crypto);
        linkProber.connect(transmitter::lastSeq);
        receiver = new KnetReceiver(
                localNodeId,
                log,
                hosts,
                crypto,
                messageCompressor,
                mtuDiscovery,
                heartbeat,
                linkProber,
                selection,
                control,
                leases,
                faults,
                above,
                statistics);
    }

    /**
     * Applies the settings that do not depend on hosts. It must be called before the first {@link #configure}. Later
     * crypto changes go through {@link #loadCrypto}.
     */
    public void initialise(KnetParameters first) {
        takeOver(first);
        crypto.initialise(first.crypto());
        mtuDiscovery.resetDataMtu();
    }

    /**
     * Brings hosts, links and settings in line with the configuration, at startup and after each change. Links whose
     * addresses and port stay the same keep their state.
     *
     * @param members all nodes, including this one
     */
    public void configure(KnetParameters next, List<Member> members) {
        if (parameters == null) {
            throw new IllegalStateException("knet is configured before it is initialised");
        }
        // The first call finds the settings already applied, unless there was a reload after initialisation.
        if (configured || !next.equals(parameters)) {
            takeOver(next);
        }
        configured = true;
        linkConfigurator.configure(next, members);
        linkConfigurator.notifyListener();
    }

    private void takeOver(KnetParameters next) {
        KnetParameters old = parameters;
        parameters = next;
        crypto.setSecondaryKey(next.crypto());
        receiver.setAccessListsEnabled(next.blockUnlistedIps());
        if (old == null || old.pmtudIntervalS() != next.pmtudIntervalS()) {
            mtuDiscovery.setInterval(next.pmtudIntervalS());
        }
        mtuDiscovery.setManualMtu(next.mtu());
        configureCompression(old, next);
        selection.setMode(next.linkMode());
        mtuDiscovery.setRepeating(next.detection().fastRecovery());
        linkProber.configure(next.detection());
        leases.configure(next.detection().leaseMs());
        firewallLimitsMtu = !next.detection().fastRecovery();
    }

    /** Enables sending and receiving of data and begins to ping. */
    public void start() {
        if (started) {
            return;
        }
        started = true;
        transmitter.setForwarding(true);
        linkConfigurator.enableLinks();
        linkConfigurator.reselectAll();
        leases.start();
        tick.start(KnetConstants.TICK_NANOS / 2);
        linkConfigurator.notifyListener();
    }

    /** Stops all activity without notifying the peers (spec 10 §12.11). */
    public void stop() {
        if (!started) {
            return;
        }
        started = false;
        tick.cancel();
        transmitter.setForwarding(false);
        linkConfigurator.removeAll();
    }

    /**
     * Handles one datagram from the network, of at most 65535 bytes. No content makes it throw.
     *
     * @param link the number of the link whose socket received the datagram
     * @param buffer valid only during the call; not modified
     */
    public void onDatagram(int link, IpAddress source, int sourcePort, byte[] buffer, int offset, int length) {
        if (!started) {
            return;
        }
        receiver.onDatagram(source, sourcePort, buffer, offset, length);
        linkConfigurator.notifyListener();
    }

    /**
     * Handles the kernel's refusal of a datagram that was sent earlier.
     *
     * @param kernelMtu the largest IP packet that the kernel accepts for this destination, in bytes, from the socket's
     *     error queue; 0 if unknown
     * @param lost the number of messages that were not sent; 0 if the kernel only added details about an earlier error
     */
    public void onSendError(int link, int hostId, SendError kind, int kernelMtu, int lost) {
        Link failed = find(link, hostId);
        if (failed == null || !started) {
            return;
        }
        // A probe that is too big is a result of the discovery, not an error.
        if (kind != SendError.MESSAGE_TOO_BIG || !mtuDiscovery.isProbing(failed)) {
            failed.statistics.data.txErrors += lost;
        }
        if (kind == SendError.MESSAGE_TOO_BIG || (kind == SendError.NOT_PERMITTED && firewallLimitsMtu)) {
            mtuDiscovery.onSendRefused(failed, Math.max(0, kernelMtu));
        }
        linkConfigurator.notifyListener();
    }

    /**
     * Handles an ICMP error for a datagram that was sent earlier (spec 10 §11.2).
     *
     * @param destination the address to which that datagram was sent
     * @param offender the sender of the ICMP error: the destination or a router
     * @param errnoText for example {@code Connection refused}
     */
    public void onPeerError(int link, IpAddress destination, IpAddress offender, String errnoText) {
        if (!started) {
            return;
        }
        log.log(
                LogSubsystem.KNET,
                Level.DEBUG,
                "udp: Received ICMP error from %s: %s %s",
                offender,
                errnoText,
                destination);
        for (KnetHost host : hosts.all()) {
            Link failed = host.self ? null : host.link(link);
            if (failed != null && failed.peer.isSameAddress(destination)) {
                heartbeat.onPeerError(failed, errnoText);
                faults.countRefusal(failed);
            }
        }
        linkConfigurator.notifyListener();
    }

    /**
     * Sends a message to all reachable hosts except this node. The message is dropped if no host is reachable.
     *
     * @param channel 0..31
     * @param length 1..65536 bytes, which are copied
     */
    public void broadcast(int channel, byte[] buffer, int offset, int length) {
        transmitter.broadcast(channel, buffer, offset, length);
    }

    /**
     * Sends a message to one host. The message is dropped if the host is unreachable or is this node.
     *
     * @param channel 0..31
     * @param length 1..65536 bytes, which are copied
     */
    public void unicast(int channel, int nodeId, byte[] buffer, int offset, int length) {
        transmitter.unicast(channel, nodeId, buffer, offset, length, false);
    }

    /**
     * Resends the message of the last {@link #unicast} with the same sequence number, so that a host that already has
     * it drops it.
     */
    public void repeatUnicast(int channel, int nodeId, byte[] buffer, int offset, int length) {
        transmitter.unicast(channel, nodeId, buffer, offset, length, true);
    }

    /**
     * Returns the datagrams that deliver a message to these hosts after this process has exited, in the order in which
     * to send them. They are valid until the links or the sending key change. This method sends nothing.
     *
     * @param channel 0..31
     * @param message at most 400 bytes, so that it fits into one datagram on every path
     */
    public List<PreparedDatagram> prepareExitMessage(int channel, byte[] message, int[] hostIds) {
        return exitNoticeEncoder.prepare(channel, message, hostIds);
    }

    /**
     * Checks right away whether a link or a host has become unresponsive. It is called when an expected message is
     * missing, and acts at most ten times a second.
     */
    public void probe() {
        if (timers.nowNanos() < nextProbeNanos) {
            return;
        }
        nextProbeNanos = timers.nowNanos() + PROBE_INTERVAL_NANOS;
        for (KnetHost host : hosts.all()) {
            if (detector.isWorthProbing(host)) {
                linkProber.probe(host);
            }
        }
    }

    /** Takes down the links that have had no pong for their normal timeout, and are up only because they are young. */
    public void expireYoungLinks() {
        heartbeat.expireYoungLinks();
    }

    /** Returns the leases that implement {@code totem.silence_timeout}. */
    public MembershipLeases leases() {
        return leases;
    }

    /** Returns whether data can be sent to the host. This is always true for the local node. */
    public boolean isReachable(int nodeId) {
        KnetHost host = hosts.find(nodeId);
        return host != null && host.reachable;
    }

    /**
     * Returns whether the node has answered at most one ping in six, on each link, since the given time on the node's
     * clock. Only meaningful with {@code fast_recovery}. Returns false for a node that is not configured.
     */
    public boolean isDeafSince(int nodeId, long sinceNanos) {
        KnetHost host = hosts.find(nodeId);
        return host != null && detector.isDeafSince(host, sinceNanos);
    }

    /** Returns the number of payload bytes that fit into one datagram on every connected link. */
    public int dataMtu() {
        return mtuDiscovery.dataMtu();
    }

    /**
     * Returns whether the crypto settings or the key differ from those loaded last, so that a reconfiguration is needed
     * (spec 10 §4.9).
     */
    public boolean isCryptoChange(CryptoParameters next) {
        return crypto.differs(next);
    }

    /**
     * Performs the first step of a crypto change: packets with the new configuration are accepted, but the old one is
     * still used for sending.
     */
    public void loadCrypto(CryptoParameters next) {
        crypto.load(next);
    }

    /** Performs the second step, once all nodes have loaded the new configuration: it is now used for sending. */
    public void activateCrypto() {
        logPhase(1);
        crypto.activate();
        mtuDiscovery.resetDataMtu();
        mtuDiscovery.requestRerun("crypto");
        linkConfigurator.notifyListener();
    }

    /** Performs the last step, once all nodes send with the new configuration: the old one is discarded. */
    public void cleanUpCrypto() {
        logPhase(2);
        crypto.cleanUp();
    }

    private void logPhase(int phase) {
        log.log(
                LogSubsystem.TOTEM,
                Level.DEBUG,
                "totemknet_crypto_reconfigure_phase %d, index=%d",
                phase,
                crypto.index());
    }

    /** Returns all hosts with their links, including this node, in ascending order of node id. */
    public List<HostStatus> hostStatus() {
        List<HostStatus> statuses = new ArrayList<>();
        for (KnetHost host : hosts.all()) {
            statuses.add(host.status());
        }
        return statuses;
    }

    /** Passes all counters to the visitor, starting with those of the links in order of node id and link number. */
    public void visitStatistics(StatisticVisitor visitor) {
        for (KnetHost host : hosts.all()) {
            for (Link link : host.links) {
                if (link != null) {
                    link.statistics.visit(link, visitor);
                }
            }
        }
        statistics.visit(visitor);
        faults.visit(visitor);
    }

    /** Sets all counters to 0 ({@code stats.clear.knet}). */
    public void clearStatistics() {
        for (KnetHost host : hosts.all()) {
            for (Link link : host.links) {
                if (link != null) {
                    link.statistics.clear();
                }
            }
        }
        statistics.clear();
        faults.clear();
    }

    private void onTick() {
        tick.start(KnetConstants.TICK_NANOS);
        heartbeat.onTick();
        mtuDiscovery.onTick();
        leases.onTick();
        linkConfigurator.notifyListener();
    }

    private void notifyListener() {
        linkConfigurator.notifyListener();
    }

    private @Nullable Link find(int link, int hostId) {
        KnetHost host = hosts.find(hostId);
        return host == null || host.self || link < 0 ? null : host.link(link);
    }

    private void configureCompression(@Nullable KnetParameters old, KnetParameters next) {
        boolean same = old != null
                && old.compressionModel().equals(next.compressionModel())
                && old.compressionThreshold() == next.compressionThreshold()
                && old.compressionLevel() == next.compressionLevel();
        if (!same) {
            String model = next.compressionModel().isEmpty() ? DEFAULT_COMPRESSION : next.compressionModel();
            messageCompressor.configure(model, next.compressionThreshold(), next.compressionLevel());
        }
    }
}
