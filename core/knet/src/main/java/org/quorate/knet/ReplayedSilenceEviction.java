package org.quorate.knet;

import org.quorate.base.time.Timers;
import org.quorate.config.FailureDetection;
import org.quorate.knet.packet.Protocol;

/**
 * Evicts a host from which nothing has come for {@code totem.silence_timeout}, as the program did that wrote recordings of layout 3. That is
 * unsafe under one-way faults, so only the replay of such a recording does it. A running node uses {@link Leases}.
 */
final class ReplayedSilenceEviction {
    private static final long NANOS_PER_MS = 1_000_000;

    /** So the next host is asked at every other tick. Its end would show only at the next heartbeat while the ring is idle. */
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

    /** Whether it matters how long a host with a single link has not answered. */
    boolean countsSilence() {
        return detection.isOfLayout3() && detection.silenceMs() > 0;
    }

    /** Every 200 ms. */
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

    /** A tick counts as a tick however late it is: while this node stood still, answers may have come that it has not read yet. */
    private void countSilence(Host host) {
        Absence absence = host.absence;
        if (!absence.isUnanswered || absence.isTold) {
            return;
        }
        absence.silentNanos += Math.min(Protocol.TICK_NANOS, timers.nowNanos() - absence.askedNanos);
        if (absence.silentNanos >= detection.silenceMs() * NANOS_PER_MS) {
            tell(host, "has not answered on any link for " + detection.silenceMs() + " ms (totem.silence_timeout)");
        } else if (absence.silentNanos >= Protocol.TICK_NANOS && host.reachable) {
            // others may have gone with it, or this node is cut off: their time is to run from now, too
            for (Host other : hosts.all()) {
                inquiries.ask(other);
            }
        }
    }

    /** Each node watches one other, so that the cost does not grow with the cluster. */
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
