package org.quorate.engine.recording.legacy;

import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;
import org.quorate.knet.KnetHost;
import org.quorate.knet.Link;
import org.quorate.knet.LinkProber;

/**
 * Evicts a host that answers with ICMP "port unreachable" on every link. That is unsafe, because a firewall sends the
 * same error for a process that is alive.
 */
final class LegacyIcmpEviction {
    /**
     * The number of ping rounds before a refusal is believed, because anyone can forge one. Waiting for a second
     * refusal would take too long: after the first few, Linux sends only one per second.
     */
    private static final int ROUNDS = 4;

    /** The maximum number of rounds. It covers that one second for a link that has not refused a packet yet. */
    private static final int MOST_ROUNDS = 60;

    private final Timers timers;
    private final LinkProber linkProber;
    private final LegacyFailureDetector detector;
    private final Timer step;
    private boolean isOn;

    LegacyIcmpEviction(Timers timers, LinkProber linkProber, LegacyFailureDetector detector) {
        this.timers = timers;
        this.linkProber = linkProber;
        this.detector = detector;
        this.step = timers.create("refusing hosts", this::onStep);
    }

    void setOn(boolean on) {
        isOn = on;
        for (KnetHost host : linkProber.hosts()) {
            detector.suspicionOf(host).isSuspected &= on;
        }
    }

    /**
     * Handles an ICMP error in which the machine at the other end of the link reports that no process listens on the
     * port.
     */
    void onRefused(Link link) {
        LegacyHostSuspicion hostSuspicion = detector.suspicionOf(link.host());
        if (!hostSuspicion.isSuspected) {
            if (!isOn || !link.isUp() || hostSuspicion.isTold) {
                return;
            }
            hostSuspicion.isSuspected = true;
            hostSuspicion.doubtfulLinks = link.host().linksUp();
            hostSuspicion.rounds = 0;
            ask(link.host());
            if (!step.isArmed()) {
                step.start(LinkProber.STEP_NANOS);
            }
        }
        hostSuspicion.doubtfulLinks &= ~(1 << link.status().link());
    }

    /**
     * Pings all links of the host, including those that are down, because a refusal takes a link down at the next tick.
     */
    private void ask(KnetHost host) {
        detector.suspicionOf(host).rounds++;
        detector.suspicionOf(host).roundNanos = timers.nowNanos();
        for (Link link : host.configuredLinks()) {
            if (link.status().enabled()) {
                linkProber.probe(link);
            }
        }
        detector.suspicionOf(host).isHeard = false;
    }

    private void onStep() {
        boolean goesOn = false;
        for (KnetHost host : linkProber.hosts()) {
            if (detector.suspicionOf(host).isSuspected
                    && timers.nowNanos() - detector.suspicionOf(host).roundNanos >= patienceNanos(host)) {
                judge(host);
            }
            goesOn |= detector.suspicionOf(host).isSuspected;
        }
        if (goesOn) {
            step.start(LinkProber.STEP_NANOS);
        }
    }

    private void judge(KnetHost host) {
        LegacyHostSuspicion hostSuspicion = detector.suspicionOf(host);
        // A packet that arrived in the first round may be the last one that the process sent, read only after the
        // refusal.
        if ((hostSuspicion.isHeard && hostSuspicion.rounds > 1) || hostSuspicion.rounds > MOST_ROUNDS) {
            hostSuspicion.isSuspected = false;
        } else if (hostSuspicion.rounds >= ROUNDS && hostSuspicion.doubtfulLinks == 0) {
            hostSuspicion.isSuspected = false;
            detector.reportFailed(host, "is gone: its machine refuses packets on every link");
        } else {
            ask(host);
        }
    }

    /** Returns how long to wait for the host's answers, rounded to the nearest step. */
    private static long patienceNanos(KnetHost host) {
        long longest = 0;
        for (Link link : host.configuredLinks()) {
            longest = Math.max(longest, LinkProber.answerTimeoutNanos(link));
        }
        return longest - LinkProber.STEP_NANOS / 2;
    }
}
