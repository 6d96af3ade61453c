package org.quorate.knet;

import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;

/**
 * Only for the replay of recordings of layout 3, whose node evicted a host that answered with ICMP "port unreachable" on every link. That is
 * unsafe, because a firewall sends the same error for a process that is alive, and no configuration turns it on. A replay must repeat what
 * the recorded node did, so this class must not change.
 */
final class ReplayedIcmpEviction {
    /**
     * Anybody can forge a refusal, so the host is asked this often before one is believed. A second refusal cannot be waited for: after a few,
     * Linux sends one a second.
     */
    private static final int ROUNDS = 4;

    /** Enough for that second, on a link that has not refused yet. */
    private static final int MOST_ROUNDS = 60;

    private final Timers timers;
    private final HostTable hosts;
    private final Inquiries inquiries;
    private final ReplayedSilenceEviction departures;
    private final Timer step;
    private boolean isOn;

    ReplayedIcmpEviction(Timers timers, HostTable hosts, Inquiries inquiries, ReplayedSilenceEviction departures) {
        this.timers = timers;
        this.hosts = hosts;
        this.inquiries = inquiries;
        this.departures = departures;
        this.step = timers.create("refusing hosts", this::onStep);
    }

    void setOn(boolean on) {
        isOn = on;
        for (Host host : hosts.all()) {
            host.absence.isSuspected &= on;
        }
    }

    /** The machine at the other end of the link says that nobody listens on the port. */
    void onRefused(Link link) {
        Absence absence = link.host.absence;
        if (!absence.isSuspected) {
            if (!isOn || !link.isUp() || absence.isTold) {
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
            departures.tell(host, "is gone: its machine refuses packets on every link");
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
}
