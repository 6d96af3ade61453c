package org.quorate.knet;

import org.quorate.base.time.Timers;
import org.quorate.config.FailureDetection;
import org.quorate.knet.packet.Protocol;

/**
 * Evicts a host from which nothing has been received for {@code totem.silence_timeout}, as did the release that wrote
 * recordings of layout 3. That is unsafe under one-way faults, so it is done only when such a recording is replayed. A
 * running node uses {@link Leases}.
 */
final class ReplayedSilenceEviction {
    private static final long NANOS_PER_MS = 1_000_000;

    /**
     * With this interval, the next host is pinged at every other tick. While the ring is idle, its crash would
     * otherwise go unnoticed until the next heartbeat.
     */
    private static final long WATCH_NANOS = Protocol.TICK_NANOS * 3 / 2;

    private final Timers timers;
    private final HostTable hosts;
    private final Inquiries inquiries;
    private final KnetListener above;
    private FailureDetection detection = FailureDetection.BY_TIMEOUTS;

    ReplayedSilenceEviction(Timers timers, HostTable hosts, Inquiries inquiries, KnetListener above) {
        this.timers = timers;
        this.hosts = hosts;
        this.inquiries = inquiries;
        this.above = above;
    }

    void configure(FailureDetection next) {
        detection = next;
    }

    /**
     * Returns whether the duration of a host's silence is measured, which matters even for a host with a single link.
     */
    boolean countsSilence() {
        return detection.isOfLayout3() && detection.silenceMs() > 0;
    }

    /** Runs every 200 ms. */
    void onTick() {
        if (countsSilence()) {
            for (Host host : hosts.all()) {
                countSilence(host);
            }
        }
        if (detection.evictsOnIcmp() || countsSilence()) {
            watchNext();
        }
    }

    /**
     * Adds at most one tick to the host's silence, however late the tick is. While this node was stalled, answers may
     * have arrived that it has not read yet.
     */
    private void countSilence(Host host) {
        Absence absence = host.absence;
        if (!absence.isUnanswered || absence.isTold) {
            return;
        }
        absence.silentNanos += Math.min(Protocol.TICK_NANOS, timers.nowNanos() - absence.askedNanos);
        if (absence.silentNanos >= detection.silenceMs() * NANOS_PER_MS) {
            tell(host, "has not answered on any link for " + detection.silenceMs() + " ms (totem.silence_timeout)");
        } else if (absence.silentNanos >= Protocol.TICK_NANOS && host.reachable) {
            // Other hosts may have failed too, or this node may be isolated, so their timeouts should also start now.
            for (Host other : hosts.all()) {
                inquiries.ask(other);
            }
        }
    }

    /** Pings the next host. Each node watches only one other, so that the cost does not grow with the cluster. */
    private void watchNext() {
        Host next = hosts.nextReachable();
        if (next != null && timers.nowNanos() - next.active[0].inquiry.askedNanos >= WATCH_NANOS) {
            inquiries.ask(next.active[0]);
        }
    }

    void tell(Host host, String reason) {
        host.absence.isTold = true;
        for (Link link : host.links) {
            if (link != null) {
                link.inquiry.hurriesUntilNanos = 0;
            }
        }
        above.onDeparted(host.id, reason);
    }
}
