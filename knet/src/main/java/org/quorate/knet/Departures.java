package org.quorate.knet;

import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;
import org.quorate.config.FailureDetection;
import org.quorate.knet.packet.Protocol;

/**
 * Finds hosts that the ring need not wait for (docs/failures.md). One is <em>gone</em> if its machine refuses packets on every link that
 * was up, and it says nothing itself; a process that is only stopped keeps its sockets. One is <em>silent</em> if it answers no ping for as
 * long as the configuration allows.
 */
final class Departures {
    private static final long NANOS_PER_MS = 1_000_000;

    /**
     * Anybody can forge a refusal, so the host is asked this often before one is believed. A second refusal cannot be waited for: after a few,
     * Linux sends one a second.
     */
    private static final int ROUNDS = 4;

    /** Enough for that second, on a link that has not refused yet. */
    private static final int MOST_ROUNDS = 60;

    /** So the next host is asked at every other tick. Its end would show only at the next heartbeat while the ring is idle. */
    private static final long WATCH_NANOS = Protocol.TICK_NANOS * 3 / 2;

    private final Timers timers;
    private final HostTable hosts;
    private final Inquiries inquiries;
    private final KnetListener above;
    private final Timer step;
    private FailureDetection detection = FailureDetection.BY_TIMEOUTS;

    Departures(Timers timers, HostTable hosts, Inquiries inquiries, KnetListener above) {
        this.timers = timers;
        this.hosts = hosts;
        this.inquiries = inquiries;
        this.above = above;
        this.step = timers.create("refusing hosts", this::onStep);
    }

    void configure(FailureDetection next) {
        detection = next;
        for (Host host : hosts.all()) {
            host.absence.isSuspected &= next.fastFailover();
        }
    }

    /** Whether it matters how long a host with a single link has not answered. */
    boolean countsSilence() {
        return detection.silenceMs() > 0;
    }

    // ---- silent

    /** Every 200 ms. */
    void onTick() {
        if (countsSilence()) {
            for (Host host : hosts.all()) {
                countSilence(host);
            }
        }
        if (detection.fastFailover() || countsSilence()) {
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

    // ---- gone

    /** The machine at the other end of the link says that nobody listens on the port. */
    void onRefused(Link link) {
        Absence absence = link.host.absence;
        if (!absence.isSuspected) {
            if (!detection.fastFailover() || !link.isUp() || absence.isTold) {
                return;
            }
            absence.isSuspected = true;
            absence.doubtfulLinks = link.host.linksUp();
            absence.rounds = 0;
            ask(link.host);
            if (!step.isArmed()) {
                step.start(Inquiries.STEP_NANOS);
            }
        }
        absence.doubtfulLinks &= ~(1 << link.id);
    }

    /** On links that are down, too: a refusal takes one down at the next tick. */
    private void ask(Host host) {
        host.absence.rounds++;
        host.absence.roundNanos = timers.nowNanos();
        for (Link link : host.links) {
            if (link != null && link.enabled) {
                inquiries.ask(link);
            }
        }
        host.absence.isHeard = false;
    }

    private void onStep() {
        boolean goesOn = false;
        for (Host host : hosts.all()) {
            if (host.absence.isSuspected && timers.nowNanos() - host.absence.roundNanos >= patienceNanos(host)) {
                judge(host);
            }
            goesOn |= host.absence.isSuspected;
        }
        if (goesOn) {
            step.start(Inquiries.STEP_NANOS);
        }
    }

    private void judge(Host host) {
        Absence absence = host.absence;
        // what came in the first round may be the last words of the process, read after the refusal
        if ((absence.isHeard && absence.rounds > 1) || absence.rounds > MOST_ROUNDS) {
            absence.isSuspected = false;
        } else if (absence.rounds >= ROUNDS && absence.doubtfulLinks == 0) {
            absence.isSuspected = false;
            tell(host, "is gone: its machine refuses packets on every link");
        } else {
            ask(host);
        }
    }

    /** To the nearest step. */
    private static long patienceNanos(Host host) {
        long longest = 0;
        for (Link link : host.links) {
            longest = link == null ? longest : Math.max(longest, Inquiries.patienceNanos(link));
        }
        return longest - Inquiries.STEP_NANOS / 2;
    }

    private void tell(Host host, String reason) {
        host.absence.isTold = true;
        for (Link link : host.links) {
            if (link != null) {
                link.inquiry.hurriesUntilNanos = 0;
            }
        }
        above.onDeparted(host.id, reason);
    }
}
