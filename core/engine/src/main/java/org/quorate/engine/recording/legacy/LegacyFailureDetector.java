package org.quorate.engine.recording.legacy;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.base.time.Timers;
import org.quorate.config.FailureDetectionSettings;
import org.quorate.knet.FailureDetector;
import org.quorate.knet.KnetHost;
import org.quorate.knet.KnetListener;
import org.quorate.knet.Link;
import org.quorate.knet.LinkProber;
import org.quorate.knet.packet.KnetConstants;

/**
 * Evicts a host from which nothing has been received for {@code totem.silence_timeout}, which is unsafe under one-way
 * faults, and one that {@link LegacyIcmpEviction} reports. It does not notice that a host is deaf.
 */
final class LegacyFailureDetector implements FailureDetector {
    private static final long NANOS_PER_MS = 1_000_000;

    /**
     * With this interval, the next host is pinged at every other tick. While the ring is idle, its crash would
     * otherwise go unnoticed until the next heartbeat.
     */
    private static final long WATCH_NANOS = KnetConstants.TICK_NANOS * 3 / 2;

    private final Timers timers;
    private final LinkProber linkProber;
    private final KnetListener above;
    private final LegacyIcmpEviction icmpEviction;
    private final Map<KnetHost, LegacyHostSuspicion> suspicions = new HashMap<>();
    private final Map<Link, Long> lastPingNanos = new HashMap<>();
    private FailureDetectionSettings detection = FailureDetectionSettings.BY_TIMEOUTS;

    LegacyFailureDetector(Timers timers, LinkProber linkProber, KnetListener above) {
        this.timers = timers;
        this.linkProber = linkProber;
        this.above = above;
        this.icmpEviction = new LegacyIcmpEviction(timers, linkProber, this);
    }

    LegacyHostSuspicion suspicionOf(KnetHost host) {
        return suspicions.computeIfAbsent(host, _ -> new LegacyHostSuspicion());
    }

    @Override
    public void configure(FailureDetectionSettings settings) {
        detection = settings;
        icmpEviction.setOn(settings.fastFailover());
    }

    @Override
    public void onPacket(KnetHost host) {
        suspicionOf(host).onHeard();
    }

    @Override
    public void onRefused(Link link) {
        icmpEviction.onRefused(link);
    }

    @Override
    public void onPingSent(Link link) {
        lastPingNanos.put(link, timers.nowNanos());
        linkProber.restartWait(link);
        if (link.status().connected() || !link.host().isReachable()) {
            suspicionOf(link.host()).onAsked(timers.nowNanos());
        }
    }

    @Override
    public boolean onPong(Link link) {
        return false;
    }

    @Override
    public void onLastLinkLost(Link link) {
        if (!suspicionOf(link.host()).isTold) {
            linkProber.startFastLinkUp(link);
            linkProber.probe(link);
        }
    }

    @Override
    public boolean isWorthProbing(KnetHost host) {
        return Integer.bitCount(host.linksUp()) > 1 || countsSilence();
    }

    @Override
    public boolean isDeaf(Link arrival) {
        return false;
    }

    @Override
    public boolean isDeafSince(KnetHost host, long sinceNanos) {
        return false;
    }

    /**
     * Returns whether the duration of a host's silence is measured, which matters even for a host with a single link.
     */
    private boolean countsSilence() {
        return detection.silenceMs() > 0;
    }

    @Override
    public void onTick() {
        if (countsSilence()) {
            for (KnetHost host : linkProber.hosts()) {
                countSilence(host);
            }
        }
        if (detection.fastFailover() || countsSilence()) {
            watchNext();
        }
    }

    /**
     * Adds at most one tick to the host's silence, however late the tick is. While this node was stalled, answers may
     * have arrived that it has not read yet.
     */
    private void countSilence(KnetHost host) {
        LegacyHostSuspicion hostSuspicion = suspicionOf(host);
        if (!hostSuspicion.isUnanswered || hostSuspicion.isTold) {
            return;
        }
        hostSuspicion.silentNanos += Math.min(KnetConstants.TICK_NANOS, timers.nowNanos() - hostSuspicion.askedNanos);
        if (hostSuspicion.silentNanos >= detection.silenceMs() * NANOS_PER_MS) {
            reportFailed(
                    host, "has not answered on any link for " + detection.silenceMs() + " ms (totem.silence_timeout)");
        } else if (hostSuspicion.silentNanos >= KnetConstants.TICK_NANOS && host.isReachable()) {
            // Other hosts may have failed too, or this node may be isolated, so their timeouts should also start now.
            for (KnetHost other : linkProber.hosts()) {
                linkProber.probe(other);
            }
        }
    }

    /** Pings the next host. Each node watches only one other, so that the cost does not grow with the cluster. */
    private void watchNext() {
        KnetHost next = nextReachable();
        if (next == null) {
            return;
        }
        Long pingNanos = lastPingNanos.get(next.firstActiveLink());
        if (pingNanos == null || timers.nowNanos() - pingNanos >= WATCH_NANOS) {
            linkProber.probe(next.firstActiveLink());
        }
    }

    /** Returns the first reachable host after this node, wrapping around after the highest node id. */
    private @Nullable KnetHost nextReachable() {
        KnetHost first = null;
        boolean isBehind = false;
        for (KnetHost host : linkProber.hosts()) {
            if (host.isSelf()) {
                isBehind = true;
            } else if (host.isReachable() && isBehind) {
                return host;
            } else if (host.isReachable() && first == null) {
                first = host;
            }
        }
        return first;
    }

    void reportFailed(KnetHost host, String reason) {
        suspicionOf(host).isTold = true;
        host.configuredLinks().forEach(linkProber::stopFastLinkUp);
        above.onDeparted(host.id(), reason);
    }
}
