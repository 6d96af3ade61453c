package org.quorate.knet;

import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;

/**
 * Exists only for replaying recordings of layout 3, whose nodes evicted a host that answered with ICMP "port
 * unreachable" on every link. That is unsafe, because a firewall sends the same error for a process that is alive, and
 * no configuration turns it on. A replay must repeat what the recorded node did, so this class must not change.
 */
final class ReplayedIcmpEviction {
    /**
     * The number of ping rounds before a refusal is believed, because anyone can forge one. Waiting for a second
     * refusal would take too long: after the first few, Linux sends only one per second.
     */
    private static final int ROUNDS = 4;

    /** The maximum number of rounds. It covers that one second for a link that has not refused a packet yet. */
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

    /**
     * Handles an ICMP error in which the machine at the other end of the link reports that no process listens on the
     * port.
     */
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

    /**
     * Pings all links of the host, including those that are down, because a refusal takes a link down at the next tick.
     */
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
        // A packet that arrived in the first round may be the last one that the process sent, read only after the
        // refusal.
        if ((absence.isHeard && absence.rounds > 1) || absence.rounds > MOST_ROUNDS) {
            absence.isSuspected = false;
        } else if (absence.rounds >= ROUNDS && absence.doubtfulLinks == 0) {
            absence.isSuspected = false;
            departures.tell(host, "is gone: its machine refuses packets on every link");
        } else {
            ask(host);
        }
    }

    /** Returns how long to wait for the host's answers, rounded to the nearest step. */
    private static long patienceNanos(Host host) {
        long longest = 0;
        for (Link link : host.links) {
            longest = link == null ? longest : Math.max(longest, Inquiries.patienceNanos(link));
        }
        return longest - Inquiries.STEP_NANOS / 2;
    }
}
