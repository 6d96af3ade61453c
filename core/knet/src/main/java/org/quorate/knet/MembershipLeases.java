package org.quorate.knet;

import java.util.Arrays;
import org.quorate.base.time.Timers;
import org.quorate.knet.packet.KnetConstants;
import org.quorate.knet.packet.PingLeaseRole;
import org.quorate.knet.packet.PingPacket;

/**
 * Tracks the leases of {@code totem.silence_timeout}, which travel in pings and pongs. A lease is one member's
 * guarantee to another that it will not put a ring without the holder into service before the lease expires. This class
 * keeps the times; the quorum service acts on them. docs/internals/failure-detection.md has the safety argument.
 *
 * <p>All times are in ns on the node's monotonic clock. Node ids that are not configured are ignored.
 */
public final class MembershipLeases {
    private static final long NANOS_PER_MS = 1_000_000;

    /** The holder's lease is shorter than the grantor's by this fraction, so clock rates may differ by 6 %. */
    private static final int DRIFT_DIVISOR = 16;

    /** The holder's lease is also shorter by this time, which lets its clients learn that it has lost quorum. */
    private static final long NOTICE_NANOS = 100 * NANOS_PER_MS;

    private final Timers timers;
    private final KnetHostTable hosts;
    private final ControlPacketSender control;
    private final LinkProber linkProber;
    private LeaseListener listener = LeaseListener.NONE;
    private boolean isOn;

    /** The time after which a member counts as silent, measured from the sending of the last ping that it answered. */
    private long termNanos;

    private long lastTickNanos;

    /** The digest of the silent members; 0 if there is none, or if one of them does not depend on this node's leases. */
    private int silence;

    MembershipLeases(Timers timers, KnetHostTable hosts, ControlPacketSender control, LinkProber linkProber) {
        this.timers = timers;
        this.hosts = hosts;
        this.control = control;
        this.linkProber = linkProber;
    }

    /** Sets the listener, replacing any previous one. */
    public void listen(LeaseListener newListener) {
        listener = newListener;
    }

    /**
     * Sets the silence timeout. With 0, this node grants no leases and answers pings as corosync does. It keeps
     * renewing the leases that other nodes expect it to hold.
     */
    void configure(int silenceMs) {
        // The grantor's last ping and the holder's can each be a tick old, and the lease must still last for silenceMs.
        long leaseNanos = silenceMs * NANOS_PER_MS + KnetConstants.TICK_NANOS + NOTICE_NANOS;
        termNanos = leaseNanos + leaseNanos / (DRIFT_DIVISOR - 1) + KnetConstants.TICK_NANOS;
        boolean wasOn = isOn;
        isOn = silenceMs > 0;
        control.setAsksForLeases(isOn);
        if (isOn != wasOn) {
            silence = 0;
            for (KnetHost host : hosts.all()) {
                host.lease.isHolder = false;
                host.lease.isIgnored = false;
                restartTerm(host.lease);
            }
        }
    }

    /**
     * Starts tracking. The previous process on this machine may have granted a lease to any node just before it exited,
     * so all nodes are assumed to hold one.
     */
    void start() {
        lastTickNanos = timers.nowNanos();
        if (isOn) {
            for (KnetHost host : hosts.all()) {
                host.lease.grantedUntilNanos = timers.nowNanos() + termNanos;
            }
        }
    }

    private void restartTerm(MembershipLease lease) {
        lease.silentFromNanos = Math.max(lease.silentFromNanos, timers.nowNanos() + termNanos);
    }

    // ---- the grantor's side

    /** Stops granting leases to all but these nodes. */
    public void restrictTo(int[] members) {
        for (KnetHost host : hosts.all()) {
            if (host.lease.isMember && !contains(members, host.id)) {
                // A node that cannot receive keeps sending until its links are down, and would push the new ring into
                // needless gather rounds.
                host.lease.isIgnored = isOn && isSilent(host.lease);
                host.lease.isMember = false;
            }
        }
        findSilence();
    }

    /** Grants leases to these nodes from now on, and watches them for silence. */
    public void admit(int[] members) {
        for (int id : members) {
            KnetHost host = hosts.find(id);
            if (host != null && !host.self) {
                host.lease.isMember = true;
                restartTerm(host.lease);
            }
        }
        findSilence();
    }

    /**
     * Returns when the last lease that this node has granted to a node expires, or a time in the past if there is none.
     */
    public long grantedUntilNanos(int nodeId) {
        KnetHost host = hosts.find(nodeId);
        return host == null || host.self ? Long.MIN_VALUE : host.lease.grantedUntilNanos;
    }

    /** Returns the configured nodes that are not among the given ones. This may include the local node. */
    public int[] nodesOutside(int[] members) {
        return Arrays.stream(hosts.all())
                .mapToInt(host -> host.id)
                .filter(id -> !contains(members, id))
                .toArray();
    }

    /** Ends the leases held by a node whose process has exited. */
    public void release(int nodeId) {
        KnetHost host = hosts.find(nodeId);
        if (host != null) {
            host.lease.grantedUntilNanos = timers.nowNanos();
        }
    }

    /** Answers a ping, with a lease if it asks for one and this node grants them. */
    void answer(Link link, PingPacket ping, byte[] packet, int offset) {
        MembershipLease lease = link.host.lease;
        lease.isHolder = isOn && ping.leaseField() == PingLeaseRole.RENEWAL;
        if (!isOn || !ping.leaseField().isRequest()) {
            control.pong(link, packet, offset);
            return;
        }
        long leaseMs = 0;
        if (lease.isMember && !isSilent(lease)) {
            lease.grantedUntilNanos = Math.max(lease.grantedUntilNanos, lease.silentFromNanos);
            long leftNanos = lease.silentFromNanos - timers.nowNanos();
            leaseMs = (leftNanos - leftNanos / DRIFT_DIVISOR - NOTICE_NANOS) / NANOS_PER_MS;
        }
        control.grant(
                link, packet, offset, Math.clamp(leaseMs, 0, PingPacket.MAX_LEASE_MS), lease.isMember ? silence : 0);
        // After an outage, the host can grant a full lease only once it has this pong, and the next tick may be too
        // late to request it.
        boolean endsSoon = heldUntilNanos(link.host.id) < timers.nowNanos() + 2 * KnetConstants.TICK_NANOS;
        if (lease.isMember && endsSoon && !lease.isRenewedEarly) {
            lease.isRenewedEarly = true;
            linkProber.ping(link);
        }
    }

    // ---- the holder's side

    /**
     * Returns when the lease from a node expires, or {@link Long#MAX_VALUE} if that node grants no leases and so never
     * evicts early.
     */
    public long heldUntilNanos(int nodeId) {
        KnetHost host = hosts.find(nodeId);
        return host == null || !host.lease.isGrantor ? Long.MAX_VALUE : host.lease.heldUntilNanos;
    }

    /** Returns whether this node still lacks a lease from a member that grants leases and is not silent. */
    public boolean isGrantPending() {
        for (KnetHost host : hosts.all()) {
            MembershipLease lease = host.lease;
            if (lease.isMember && lease.isGrantor && lease.heldUntilNanos <= timers.nowNanos() && !isSilent(lease)) {
                return true;
            }
        }
        return false;
    }

    /** Pings the members now. Links that are down are pinged too, so that a lease does not wait for the heartbeat. */
    public void renew() {
        for (KnetHost host : hosts.all()) {
            if (isInUse(host.lease)) {
                for (Link link : host.links) {
                    if (link != null && link.enabled) {
                        linkProber.probe(link);
                    }
                }
            }
        }
    }

    private boolean isInUse(MembershipLease lease) {
        return lease.isMember && (isOn || lease.isGrantor);
    }

    /**
     * Handles a pong. All times count from the sending of the ping, because it is unknown how long the pong was in
     * transit.
     */
    void onPong(KnetHost host, PingPacket pong) {
        MembershipLease lease = host.lease;
        long sentNanos = pong.timestampNanos();
        if (sentNanos > timers.nowNanos() || sentNanos < lease.answeredPingNanos) {
            return;
        }
        lease.answeredPingNanos = sentNanos;
        lease.isIgnored = false;
        lease.silentFromNanos = Math.max(lease.silentFromNanos, sentNanos + termNanos);
        if (pong.leaseField() == PingLeaseRole.NONE) {
            return;
        }
        boolean hadEnded = heldUntilNanos(host.id) <= timers.nowNanos();
        // A node that grants no leases sends the request back unchanged.
        lease.isGrantor = pong.leaseField() == PingLeaseRole.GRANT;
        lease.reportedSilence = pong.silenceDigest();
        if (lease.isGrantor) {
            lease.heldUntilNanos = Math.max(lease.heldUntilNanos, sentNanos + pong.leaseMs() * NANOS_PER_MS);
        }
        if (hadEnded && lease.isMember) {
            listener.onLeasesChanged();
        }
        if (silence != 0) {
            findSilence();
            reportAgreement();
        }
    }

    // ---- silence

    /** Runs every 200 ms. */
    void onTick() {
        long now = timers.nowNanos();
        long stalledNanos = Math.max(0, now - lastTickNanos - KnetConstants.TICK_NANOS);
        lastTickNanos = now;
        boolean isAnyInUse = false;
        for (KnetHost host : hosts.all()) {
            MembershipLease lease = host.lease;
            isAnyInUse |= isInUse(lease);
            lease.isRenewedEarly = false;
            // While this node was stalled it sent no pings, so that time does not count against others.
            lease.silentFromNanos =
                    Math.max(lease.silentFromNanos, Math.min(lease.silentFromNanos + stalledNanos, now + termNanos));
        }
        if (isAnyInUse) {
            findSilence();
            renew();
            listener.onLeasesChanged();
            reportAgreement();
        }
    }

    private boolean isSilent(MembershipLease lease) {
        return timers.nowNanos() >= lease.silentFromNanos;
    }

    private void findSilence() {
        int digest = 0;
        boolean areAllHolders = true;
        for (KnetHost host : hosts.all()) {
            if (host.lease.isMember && isSilent(host.lease)) {
                digest = (Integer.rotateLeft(digest, 13) ^ host.id) * 0x9E3779B1 | 1;
                areAllHolders &= host.lease.isHolder;
            }
        }
        int found = areAllHolders ? digest : 0;
        if (found != silence) {
            silence = found;
            for (KnetHost host : hosts.all()) {
                host.lease.reportedSilence = 0;
            }
        }
    }

    /**
     * Notifies the listener if all responsive members report the same silent members. One member's view is never
     * enough: it may be the one that cannot receive, or only the path between the two may have failed.
     */
    private void reportAgreement() {
        if (silence == 0) {
            return;
        }
        for (KnetHost host : hosts.all()) {
            if (host.lease.isMember && !isSilent(host.lease) && host.lease.reportedSilence != silence) {
                return;
            }
        }
        listener.onSilenceAgreed(Arrays.stream(hosts.all())
                .filter(host -> host.lease.isMember && isSilent(host.lease))
                .mapToInt(host -> host.id)
                .toArray());
    }

    private static boolean contains(int[] ids, int id) {
        for (int each : ids) {
            if (each == id) {
                return true;
            }
        }
        return false;
    }
}
