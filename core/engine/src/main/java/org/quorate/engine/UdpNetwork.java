package org.quorate.engine;

import static org.quorate.config.key.TotemKeys.NETMTU;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.LogSubsystem;
import org.quorate.base.time.Timers;
import org.quorate.config.ClusterConfiguration;
import org.quorate.config.CryptoParameters;
import org.quorate.config.Member;
import org.quorate.knet.DatagramSender;
import org.quorate.knet.HostStatus;
import org.quorate.knet.LinkStatus;
import org.quorate.knet.SendError;
import org.quorate.knet.StatisticVisitor;
import org.quorate.totem.Totem;
import org.quorate.totem.TotemTransport;

/**
 * Carries Totem over plain UDP (spec 20 §8), with one Totem message per datagram. With the transport udpu, a multicast
 * is sent as one copy to each configured member. With udp, it is one datagram to the group. There is a single link, and
 * no crypto or heartbeat. Unlike in corosync, messages that this node sends to itself never reach the network, which
 * other nodes cannot observe.
 */
final class UdpNetwork implements RingNetwork, TotemTransport {
    private static final int LINK = 0;
    /**
     * The part of the configured size that Totem's headers use, allowing for a message that is encapsulated in another.
     */
    private static final int HEADER_BYTES = 2 * 45;
    /** The default of {@code totem.netmtu}. */
    private static final int DEFAULT_NET_MTU = 1500;
    /** The payload that fits in one packet on every path: the minimum MTU of IPv6, minus the IP and UDP headers. */
    private static final int SAFE_NET_MTU = 1280 - 40 - 8;

    private final int localNodeId;
    private final boolean toGroup;
    private final Timers timers;
    private final SendFailureReporter failures;
    private final DatagramSender below;
    private final Log log;
    private IntPredicate isInRing = nodeId -> false;
    private @Nullable Totem totem;
    private @Nullable ClusterConfiguration configuration;
    private int[] others = {};
    private IpAddress[] addresses = {};
    private @Nullable IpAddress local;
    private boolean blockUnlisted = true;
    private int continuousFailures;
    private boolean failedSinceSending;
    private long sentNanos = -1;
    private boolean started;
    private @Nullable MissingMemberReporter unheard;

    /**
     * Creates the network.
     *
     * @param toGroup whether one datagram reaches all nodes
     */
    UdpNetwork(
            int localNodeId,
            boolean toGroup,
            DatagramSender below,
            Timers timers,
            Log log,
            SendFailureReporter failures) {
        this.localNodeId = localNodeId;
        this.toGroup = toGroup;
        this.timers = timers;
        this.failures = failures;
        this.below = below;
        this.log = log;
    }

    void connect(Totem receiver) {
        totem = receiver;
        isInRing = receiver::isReachable;
    }

    @Override
    public TotemTransport transport() {
        return this;
    }

    // ---- Sending for Totem

    @Override
    public void unicast(int targetNodeId, byte[] buffer, int offset, int length) {
        if (started) {
            below.send(LINK, targetNodeId, buffer, offset, length, length);
        }
    }

    @Override
    public void multicast(byte[] buffer, int offset, int length) {
        if (!started) {
            return;
        }
        noteSending();
        if (toGroup) {
            below.send(LINK, DatagramSender.GROUP, buffer, offset, length, length);
            return;
        }
        for (int nodeId : others) {
            below.send(LINK, nodeId, buffer, offset, length, length);
        }
    }

    /**
     * Resets the count of consecutive failures if the previous send succeeded. Errors are reported after the input that
     * sent a message, so a send has succeeded if no error arrives before the next one.
     */
    private void noteSending() {
        if (timers.nowNanos() != sentNanos) {
            sentNanos = timers.nowNanos();
            if (!failedSinceSending) {
                continuousFailures = 0;
            }
            failedSinceSending = false;
        }
    }

    /**
     * Returns the size up to which messages are packed. It avoids IP fragmentation unless a size is configured, because
     * fragments get lost between neighbors with different MTUs, in firewalls and in clouds. corosync nodes still send
     * fragmented packets.
     */
    @Override
    public int packingMtu(int configured) {
        return configured == DEFAULT_NET_MTU ? SAFE_NET_MTU : configured;
    }

    @Override
    public int continuousSendFailures() {
        return continuousFailures;
    }

    @Override
    public boolean usesTargetNodeId() {
        return false;
    }

    // ---- Members

    @Override
    public void initialise(ClusterConfiguration configuration) {
        // All settings of this transport depend on the members, so configure() applies them.
    }

    @Override
    public void configure(ClusterConfiguration next) {
        configuration = next;
        if (unheard != null) {
            unheard.update(next);
        }
        local = next.localMember().address(LINK).orElse(null);
        // As in corosync, a multicast group is open to everyone on its network.
        blockUnlisted = !toGroup && next.knet().blockUnlistedIps();
        List<Member> remote = next.members().stream()
                .filter(member ->
                        member.nodeId() != localNodeId && member.address(LINK).isPresent())
                .toList();
        others = remote.stream().mapToInt(Member::nodeId).toArray();
        IpAddress[] before = addresses;
        addresses = next.members().stream()
                .flatMap(member -> member.address(LINK).stream())
                .toArray(IpAddress[]::new);
        for (IpAddress address : addresses) {
            if (!toGroup && !contains(before, address)) {
                log.log(LogSubsystem.TOTEM, Level.NOTICE, "adding new UDPU member {%s}", address);
            }
        }
    }

    @Override
    public void start() {
        started = true;
        if (configuration != null) {
            unheard = new MissingMemberReporter(localNodeId, toGroup, configuration, isInRing, timers, log);
        }
        if (local != null) {
            log.log(LogSubsystem.TOTEM, Level.NOTICE, "The network interface [%s] is now up.", local);
        }
    }

    @Override
    public void stop() {
        started = false;
        if (unheard != null) {
            unheard.stop();
        }
    }

    // ---- Receiving

    @Override
    public void onDatagram(int link, IpAddress source, int port, byte[] buffer, int offset, int length) {
        if (!started || totem == null) {
            return;
        }
        if (toGroup && local != null && local.isSameAddress(source)) {
            // A broadcast is also delivered to its sender.
            return;
        }
        // The source port is not checked, because corosync sends each kind of message from a different port.
        if (blockUnlisted && !contains(addresses, source)) {
            log.log(LogSubsystem.TOTEM, Level.DEBUG, "Packet rejected from %s", source);
            return;
        }
        totem.onPacket(buffer, offset, length);
    }

    private static boolean contains(IpAddress[] addresses, IpAddress wanted) {
        for (IpAddress address : addresses) {
            if (address.isSameAddress(wanted)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void onSendError(int link, int hostId, SendError kind, int kernelMtu, int lost) {
        if (lost > 0) {
            failures.count(link, hostId, kind, lost);
            continuousFailures += lost;
            failedSinceSending = true;
        }
    }

    @Override
    public void onPeerError(int link, IpAddress destination, IpAddress offender, String text) {
        // A member that is not listening is treated like one that is down.
    }

    // ---- Crypto. This transport has none, and a configuration that asks for it is rejected.

    @Override
    public boolean isCryptoChange(CryptoParameters next) {
        return false;
    }

    @Override
    public void loadCrypto(CryptoParameters next) {
        throw new IllegalStateException("crypto_cipher and crypto_hash are only valid for knet");
    }

    @Override
    public void activateCrypto() {
        // Another node has reloaded and sent this message. There is nothing to activate here.
    }

    @Override
    public void cleanUpCrypto() {
        // There is nothing to clean up, for the same reason as in activateCrypto().
    }

    // ---- Status for tools

    /**
     * Returns the status of all hosts. A member counts as reachable while Totem forms rings with it, because nothing
     * else is known.
     */
    @Override
    public List<HostStatus> hostStatus() {
        List<HostStatus> hosts = new ArrayList<>();
        if (configuration != null) {
            for (Member member : configuration.members()) {
                IpAddress address = member.address(LINK).orElse(null);
                if (local != null && address != null) {
                    hosts.add(host(member.nodeId(), local, address, configuration));
                }
            }
        }
        hosts.sort(Comparator.comparing(HostStatus::nodeId, Integer::compareUnsigned));
        return hosts;
    }

    private HostStatus host(int nodeId, IpAddress own, IpAddress address, ClusterConfiguration current) {
        boolean self = nodeId == localNodeId;
        boolean reachable = self || isInRing.test(nodeId);
        int port = current.knet().links().getFirst().port();
        int mtu = current.totem().get(NETMTU) - HEADER_BYTES;
        LinkStatus link = new LinkStatus(nodeId, LINK, self, own, address, port, true, reachable, mtu);
        return new HostStatus(nodeId, reachable, List.of(link));
    }

    @Override
    public void visitStatistics(StatisticVisitor visitor) {
        failures.visit(visitor);
    }

    @Override
    public void clearStatistics() {
        failures.clear();
    }
}
